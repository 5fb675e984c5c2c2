FROM nginx:1.29.4
COPY nginx.conf /etc/nginx/nginx.conf

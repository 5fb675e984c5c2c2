openapi: 3.1.0
info: {title: hub, version: "1"}
paths:
  /teams: {get: {}}
  /teams/{name}:
    get: {}
    post: {responses: {"201": {description: created}}}
    delete: {}
  /teams/{name}/drafts: {post: {}}
  /teams/{name}/drafts/{number}: {delete: {}}
  /teams/{name}/tokens: {post: {}}
  /tokens: {post: {}}
  /disks:
    post:
      requestBody:
        content:
          application/json:
            schema:
              required: [name, kind]
              properties: {name: {type: string}, kind: {enum: [cloud, local]}}
  /disks/{disk}: {get: {}}
  /grants:
    post:
      requestBody:
        content:
          application/json:
            schema:
              properties: {team: {type: string}, role: {type: string}}
  /mounts:
    post:
      requestBody:
        content:
          application/json:
            schema:
              required: [disk_id]
              properties: {disk_id: {type: string}}
  /disks/count: {post: {}}
  /teams/count: {post: {}}

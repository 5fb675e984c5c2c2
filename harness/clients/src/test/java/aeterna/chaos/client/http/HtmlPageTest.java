package aeterna.chaos.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HtmlPageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <html> <head><title>502  Bad Gateway</title></head> <body><h1>nginx</h1> | Bad Gateway
        <!DOCTYPE html><style>p {}</style><TITLE lang=en>Maintenance</TITLE>     | Maintenance
        <html><title> </title><body><h1>Service Unavailable</h1>                 | Service Unavailable
        <html> <style>p {}</style><body><p>Sorry                                 | Sorry
        <html><script>start()</script></html>                                    | (an HTML page without text)
        <Error><title>NoSuchKey</title></Error>                                  | <Error><title>NoSuchKey</title></Error>
        """)
    void anErrorQuotesThePagesTitle(String body, String quoted) {
        assertThat(HttpOnce.said(502, body)).isEqualTo("HTTP 502 " + quoted);
    }
}

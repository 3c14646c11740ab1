// Importing this module gives each HTTP request of the process its own connection.
//
// A server closes a connection that has been idle for a few seconds. A busy process notices that too late, sends its
// next request into the closed connection, and gets ECONNRESET. A browser repeats such a request, but Node does not.
// A shorter idle limit in the client would not help, since its timer is just as late. A test that needs keep-alive
// passes its own `Agent` to node:http.

import { subscribe } from 'node:diagnostics_channel'
import http from 'node:http'

/** See https://undici.nodejs.org/#/docs/api/DiagnosticsChannel. */
interface FetchCreated {
  request: { upgrade: string | null; addHeader(name: string, value: string): void }
}

http.globalAgent = new http.Agent({ keepAlive: false })

// This reaches every caller of `fetch`, such as the Colyseus SDK and the pages in happy-dom.
subscribe('undici:request:create', message => {
  const { request } = message as FetchCreated
  // Node's `WebSocket` opens its connection with the same library.
  if (!request.upgrade) request.addHeader('connection', 'close')
})

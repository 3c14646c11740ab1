import { IncomingMessage, ServerResponse } from 'node:http'
import type { OutgoingHttpHeaders } from 'node:http'
import { Socket } from 'node:net'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { securityHeaders } from '#server/http/site/security-headers.ts'

async function headersFor(host: string): Promise<OutgoingHttpHeaders> {
  const request = Object.assign(new IncomingMessage(new Socket()), { headers: { host } })
  const response = new ServerResponse(request)
  await promisify(securityHeaders())(request, response)
  return response.getHeaders()
}

describe('securityHeaders', () => {
  test.each([
    'strict-transport-security',
    'upgrade-insecure-requests',
    'cross-origin-opener-policy',
    'origin-agent-cluster',
  ])('omits %s, which needs HTTPS', async name => {
    expect(JSON.stringify(await headersFor('laptop.example'))).not.toContain(name)
  })

  test('allows WebSockets to the requested host', async () => {
    expect((await headersFor('laptop.example:2567'))['content-security-policy']).toContain(
      "connect-src 'self' ws://laptop.example:2567 wss://laptop.example:2567;",
    )
  })

  test.each(['a *', 'a; script-src *'])('keeps the host "%s" out of the policy', async host => {
    expect((await headersFor(host))['content-security-policy']).toContain("connect-src 'self';")
  })
})

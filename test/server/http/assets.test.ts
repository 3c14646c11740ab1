import { createServer, get } from 'node:http'
import type { IncomingMessage, Server } from 'node:http'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createApp } from '#server/http/app.ts'
import { ReplayPool } from '#server/work/replay/pool.ts'
import { ClassRegistry } from '#server/ownership/class-registry.ts'
import { memoryStore } from '../store/memory.ts'

const script = 'export const words = "lorem ipsum"\n'.repeat(100)

describe('assets', () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-assets-'))
  const servers: Server[] = []

  async function serve(dist: string): Promise<number> {
    const store = memoryStore()
    const http = createServer(
      createApp({
        classes: new ClassRegistry(store, { now: () => 0, gracePeriodMs: 0 }),
        store,
        replays: new ReplayPool(),
        dist,
        host: '127.0.0.1',
        wallMs: () => 0,
      }),
    )
    servers.push(http)
    await new Promise<void>(listening => {
      http.listen(0, '127.0.0.1', listening)
    })
    const address = http.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  /** Sends a GET without automatic decompression. */
  async function rawGet(
    port: number,
    path: string,
    accepts: string,
  ): Promise<{ response: IncomingMessage; body: Buffer }> {
    return new Promise((resolve, reject) => {
      get({ host: '127.0.0.1', port, path, headers: { 'Accept-Encoding': accepts } }, response => {
        const parts: Buffer[] = []
        response.on('data', (part: Buffer) => {
          parts.push(part)
        })
        response.on('end', () => {
          resolve({ response, body: Buffer.concat(parts) })
        })
      }).on('error', reject)
    })
  }

  let port = 0
  beforeAll(async () => {
    mkdirSync(join(folder, 'assets'))
    writeFileSync(join(folder, 'assets', 'page-abc.js'), script)
    port = await serve(folder)
  })
  afterAll(() => {
    for (const server of servers) server.close()
    rmSync(folder, { recursive: true, force: true })
  })

  test('serves gzip with the right type, immutable caching and security headers', async () => {
    const { response, body } = await rawGet(port, '/assets/page-abc.js', 'gzip, deflate')
    expect(response.headers['content-encoding']).toBe('gzip')
    expect(response.headers['content-type']).toContain('javascript')
    expect(response.headers['cache-control']).toContain('immutable')
    expect(response.headers['vary']).toContain('Accept-Encoding')
    expect(response.headers['content-security-policy']).toContain("default-src 'self'")
    expect(gunzipSync(body).toString()).toBe(script)
    expect(body.length).toBeLessThan(script.length / 10)
  })

  test('serves plain text if gzip is not accepted', async () => {
    const { response, body } = await rawGet(port, '/assets/page-abc.js', 'identity')
    expect(response.headers['content-encoding']).toBeUndefined()
    expect(body.toString()).toBe(script)
  })

  test.each(['/assets/none.js', '/assets/..%2f..%2fpackage.json', '/assets/%2e%2e/index.html'])(
    'returns 404 for %s',
    async path => {
      expect((await rawGet(port, path, 'gzip')).response.statusCode).toBe(404)
    },
  )

  test('serves the join page for a class code, a 404 page for unknown paths, and JSON for API paths', async () => {
    for (const name of ['index', 'styleguide', 'missing'])
      writeFileSync(join(folder, `${name}.html`), `the page ${name}`)
    const fetchPath = async (path: string): Promise<(string | number | undefined)[]> => {
      const { response, body } = await rawGet(port, path, 'identity')
      return [response.statusCode, response.headers['content-type']?.split(';')[0], body.toString()]
    }
    const page = (name: string, status = 200) => [status, 'text/html', `the page ${name}`]
    for (const path of ['/', '/ABC234', '/abc234', '/ABC234/', '/ABC23O'])
      expect([path, ...(await fetchPath(path))]).toEqual([path, ...page('index')])
    expect(await fetchPath('/styleguide')).toEqual(page('styleguide'))
    for (const path of ['/nowhere', '/ABC2345', '/ABC234/more', '/play/more', '/none.html', '/apis'])
      expect([path, ...(await fetchPath(path))]).toEqual([path, ...page('missing', 404)])
    for (const path of ['/api', '/api/nowhere', '/assets/none.js', '/matchmake/x'])
      expect([path, ...(await fetchPath(path))]).toEqual([
        path,
        404,
        'application/json',
        '{"code":404,"error":"There is nothing here.","reason":{"code":"not-found"}}',
      ])
  })

  test('starts without built pages', async () => {
    expect((await rawGet(await serve(join(folder, 'none')), '/assets/page-abc.js', 'gzip')).response.statusCode).toBe(
      404,
    )
  })
})

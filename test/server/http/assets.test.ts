import { createServer, get } from 'node:http'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { gunzipSync, gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { createApps } from '#server/http/app.ts'
import { listAssets } from '#server/http/site/assets.ts'
import { computeBuildId } from '#server/http/site/pages.ts'
import { StoryService } from '#server/stories/story-service.ts'
import { ReplayPool } from '#server/coursework/replay/pool.ts'
import { ClassRegistry } from '#server/ownership/class-registry.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { memoryStore } from '../store/memory.ts'
import { systemClock } from '#server/infra/clock.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const script = 'export const words = "lorem ipsum"\n'.repeat(100)

describe('assets', () => {
  const folder = temporaryFolder()
  const servers: Server[] = []

  async function serve(dist: string): Promise<number> {
    const store = memoryStore()
    const http = createServer(
      createApps({
        classes: new ClassRegistry(store, { clock: { ...systemClock, now: () => 0 }, gracePeriodMs: 0 }),
        store,
        replays: new ReplayPool(),
        stories: new StoryService(store, async () => ({})),
        backfill: { fillClass: async () => 0 },
        dist,
        host: '127.0.0.1',
        wallMs: () => 0,
      }).app,
    )
    servers.push(http)
    await new Promise<void>(listening => {
      http.listen(0, '127.0.0.1', listening)
    })
    const address = http.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }

  /** Sends a request, by default a GET, without automatic decompression. */
  async function rawRequest(
    port: number,
    path: string,
    accepts: string,
    { method, range }: { method?: string; range?: string } = {},
  ): Promise<{ response: IncomingMessage; body: Buffer }> {
    const headers = { 'Accept-Encoding': accepts, ...(range !== undefined && { range }) }
    return new Promise((resolve, reject) => {
      get({ host: '127.0.0.1', port, path, method, headers }, response => {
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

  /** Calls `listener` with each file that the first server starts to send during this test. */
  function watchFiles(listener: (file: Readable) => void): void {
    const watch = (_request: IncomingMessage, response: ServerResponse): void => void response.once('pipe', listener)
    servers[0]!.prependListener('request', watch)
    onTestFinished(() => void servers[0]!.off('request', watch))
  }

  let port = 0
  beforeAll(async () => {
    mkdirSync(join(folder, 'assets'))
    writeFileSync(join(folder, 'assets', 'page-abc.js'), script)
    writeFileSync(join(folder, 'assets', 'page-abc.js.gz'), gzipSync(script))
    writeFileSync(join(folder, 'assets', 'old.js'), script)
    // This is more than a socket buffers.
    writeFileSync(join(folder, 'assets', 'large.js'), Buffer.alloc(20_000_000))
    port = await serve(folder)
  })
  afterAll(() => {
    for (const server of servers) server.close()
  })

  test('serves gzip with the right type, immutable caching and security headers', async () => {
    const { response, body } = await rawRequest(port, '/assets/page-abc.js', 'gzip, deflate')
    expect(response.headers['content-encoding']).toBe('gzip')
    expect(response.headers['content-type']).toContain('javascript')
    expect(response.headers['cache-control']).toContain('immutable')
    expect(response.headers['vary']).toContain('Accept-Encoding')
    expect(response.headers['content-security-policy']).toContain("default-src 'self'")
    expect(gunzipSync(body).toString()).toBe(script)
    expect(body.length).toBeLessThan(script.length / 10)
  })

  test.each(['identity', 'gzip;q=0'])('serves plain text for Accept-Encoding: %s', async accepts => {
    const { response, body } = await rawRequest(port, '/assets/page-abc.js', accepts)
    expect(response.headers['content-encoding']).toBeUndefined()
    expect(body.toString()).toBe(script)
  })

  test.each([
    '/assets/none.js',
    '/assets/..%2f..%2fpackage.json',
    '/assets/%2e%2e/index.html',
    '/assets/../assets/page-abc.js',
    '/assets/%',
    '/assets/%00',
  ])('returns 404 for %s', async path => {
    expect((await rawRequest(port, path, 'gzip')).response.statusCode).toBe(404)
  })

  test('answers HEAD with the length of the gzipped file', async () => {
    const { response } = await rawRequest(port, '/assets/page-abc.js', 'gzip', { method: 'HEAD' })
    expect(response.headers['content-length']).toBe(String(gzipSync(script).length))
  })

  test('returns 404 for a POST', async () => {
    expect((await rawRequest(port, '/assets/page-abc.js', 'gzip', { method: 'POST' })).response.statusCode).toBe(404)
  })

  test('returns 416 for a reversed range', async () => {
    expect((await rawRequest(port, '/assets/page-abc.js', 'gzip', { range: 'bytes=9-3' })).response.statusCode).toBe(
      416,
    )
  })

  test('returns 404 for a file that was deleted after the start', async () => {
    rmSync(join(folder, 'assets', 'old.js'))
    expect((await rawRequest(port, '/assets/old.js', 'gzip')).response.statusCode).toBe(404)
  })

  test('closes the connection if a file cannot be read', async () => {
    watchFiles(file => queueMicrotask(() => file.destroy(new Error('too many open files'))))
    await expect(rawRequest(port, '/assets/page-abc.js', 'gzip')).rejects.toThrow('socket hang up')
  })

  test.each(['gzip', 'identity'])('closes the files of aborted, pipelined %s downloads', async accepts => {
    const files: Readable[] = []
    watchFiles(file => files.push(file))
    const socket = connect(port, '127.0.0.1')
    socket.write(`GET /assets/large.js HTTP/1.1\r\nHost: here\r\nAccept-Encoding: ${accepts}\r\n\r\n`.repeat(2))
    await expect.poll(() => files.length).toBe(2)
    socket.destroy()
    await expect.poll(() => files.map(file => file.closed)).toEqual([true, true])
  })

  test('leaves gzipped copies out of the build id', () => {
    const before = computeBuildId(folder)
    writeFileSync(join(folder, 'assets', 'other.js.gz'), gzipSync(script))
    expect(computeBuildId(folder)).toBe(before)
  })

  test('serves the join page for a class code, a 404 page for unknown paths, and JSON for API paths', async () => {
    for (const name of ['index', 'styleguide', 'missing'])
      writeFileSync(join(folder, `${name}.html`), `the page ${name}`)
    const fetchPath = async (path: string): Promise<(string | number | undefined)[]> => {
      const { response, body } = await rawRequest(port, path, 'identity')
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
    expect(
      (await rawRequest(await serve(join(folder, 'none')), '/assets/page-abc.js', 'gzip')).response.statusCode,
    ).toBe(404)
  })
})

describe('built assets', () => {
  test('have a gzipped copy of their final text, unless they are under 200 bytes', () => {
    const folder = join(REPO_ROOT, 'dist/assets')
    const names = listAssets(folder).filter(name => /\.(js|css|svg)$/.test(name))
    const wrong = names.filter(name => {
      const text = readFileSync(join(folder, name))
      const copy = join(folder, `${name}.gz`)
      if (text.length < 200) return existsSync(copy)
      return !existsSync(copy) || !gunzipSync(readFileSync(copy)).equals(text)
    })
    expect(names).not.toEqual([])
    expect(wrong).toEqual([])
  })
})

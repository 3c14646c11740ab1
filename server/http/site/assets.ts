import { existsSync, readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { constants, gzip } from 'node:zlib'
import express from 'express'
import type { RequestHandler } from 'express'

/** Cache lifetime of assets: one year, since their file names contain a content hash. */
const MAX_AGE_S = 31_536_000
const COMPRESSIBLE = /\.(?:js|css|svg)$/

/** Returns the file names in a folder of assets. The folder is missing if the pages were not built. */
export const listAssets = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : [])

const readCompressed = async (path: string): Promise<Buffer> =>
  promisify(gzip)(await readFile(path), { level: constants.Z_BEST_COMPRESSION })

/**
 * Serves the files in `folder` as immutable. A text file is gzipped on its first request, off the event loop, and kept
 * in memory; all of them together take about 4 MB. Browsers accept nothing better than gzip over plain HTTP.
 */
export function serveAssets(folder: string): RequestHandler {
  const servePlain = express.static(folder, { index: false, redirect: false, immutable: true, maxAge: `${MAX_AGE_S}s` })
  const compressible = new Set(listAssets(folder).filter(name => COMPRESSIBLE.test(name)))
  const compressed = new Map<string, Promise<Buffer | null>>()

  function compress(name: string): Promise<Buffer | null> {
    const body = readCompressed(join(folder, name)).catch(() => {
      compressed.delete(name)
      return null
    })
    compressed.set(name, body)
    return body
  }

  return async (request, response, next) => {
    const name = request.path.slice(1)
    const isWholeFile = ['GET', 'HEAD'].includes(request.method) && request.headers.range === undefined
    const shouldCompress = isWholeFile && compressible.has(name) && request.acceptsEncodings('gzip') !== false
    const body = shouldCompress ? await (compressed.get(name) ?? compress(name)) : null
    response.vary('Accept-Encoding')
    if (body === null) return servePlain(request, response, next)
    response
      .type(extname(name))
      .set({
        'Content-Encoding': 'gzip',
        'Content-Length': String(body.length),
        'Cache-Control': `public, max-age=${MAX_AGE_S}, immutable`,
      })
      .end(body)
  }
}

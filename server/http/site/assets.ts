import { existsSync, readdirSync } from 'node:fs'
import { finished } from 'node:stream'
import type { Readable } from 'node:stream'
import express from 'express'
import type { Request, RequestHandler } from 'express'
import sirv from 'sirv'

/** Cache lifetime of assets: one year, since their file names contain a content hash. */
const MAX_AGE_S = 31_536_000

/**
 * Returns the file names in a folder of assets, without the gzipped copies. The folder is missing if the pages were not
 * built.
 */
export const listAssets = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).filter(name => !name.endsWith('.gz')) : []

/**
 * Returns whether a request is for one whole file and accepts gzip. Only those suit sirv: it answers every method,
 * follows `..` out of the folder and back in, misreads ranges, and takes `gzip;q=0` as acceptance.
 */
const isOrdinaryDownload = (request: Request): boolean =>
  ['GET', 'HEAD'].includes(request.method) &&
  /^\/[\w-][\w.-]*$/.test(request.path) &&
  request.headers.range === undefined &&
  request.acceptsEncodings('gzip') !== false

/** Serves the files in `folder` as immutable, and prefers the gzipped copies that the build made. */
export function serveAssets(folder: string): RequestHandler {
  const servePlain = express.static(folder, { index: false, redirect: false, immutable: true, maxAge: `${MAX_AGE_S}s` })
  const serveGzipped = sirv(folder, {
    gzip: true,
    extensions: [],
    // A build may replace the folder while the server runs. This mode looks up each file anew, but ignores `maxAge`.
    dev: true,
    setHeaders: response => response.setHeader('Cache-Control', `public, max-age=${MAX_AGE_S}, immutable`),
  })
  return (request, response, next) => {
    // sirv only pipes the file: a read error would end the process, and an aborted download would leave the file open.
    response.once('pipe', (file: Readable) => {
      file.once('error', () => response.destroy())
      // The response to a pipelined request may never close, but the request does.
      finished(request, () => file.destroy())
    })
    response.vary('Accept-Encoding')
    if (isOrdinaryDownload(request)) serveGzipped(request, response, next)
    else servePlain(request, response, next)
  }
}

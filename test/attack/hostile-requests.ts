// Generates the bytes that one hostile connection sends. Each request is a valid one with a few parts replaced, because
// Node's own parser refuses most noise.

import { METHODS } from 'node:http'
import { Protocol } from '@colyseus/core'
import * as fc from 'fast-check'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { PREFLIGHT_PATH } from '#shared/wire/preflight.ts'
import { UPGRADE_HEADERS } from '../server/harness/public-link.ts'
import { fuzzBytes, fuzzMessage } from './fuzz.ts'
import { encodeFrame, encodeMessage, OPCODE } from './raw-socket.ts'

/** What a student of the class knows. `asset` is the name of a built file. */
export interface KnownValues {
  host: string
  code: string
  token: string
  asset: string
}

/** A name that every plain object has, and that a lookup in one therefore finds. */
const inheritedName = fc.constantFrom(...Object.getOwnPropertyNames(Object.prototype))

const hostileText = fc.oneof(
  inheritedName,
  fc.constantFrom('', '.', '..', '/', '//', '\\', '*', '#', '?', '[', '@:', '-1', '1e999', 'null', 'ÿþ', '"', ',,;q=='),
  fc.constantFrom('%', '%00', '%ff', '%c0%af', '%2e%2e%2f', '%0d%0a', '%ed%a0%80', 'http://[', 'a'.repeat(5_000)),
  fc.string(),
)

const sometimes = <T>(usual: T, other: fc.Arbitrary<T>): fc.Arbitrary<T> =>
  fc.oneof({ weight: 4, arbitrary: fc.constant(usual) }, other)

/** Replaces some segments and query values of a URL, or all of it. */
const mutatedUrl = (url: string): fc.Arbitrary<string> =>
  fc.oneof(
    {
      weight: 6,
      arbitrary: fc
        .tuple(
          ...url.split(/([/?&=])/).map(part => (/\w/.test(part) ? sometimes(part, hostileText) : fc.constant(part))),
        )
        .map(parts => parts.join('')),
    },
    fc.tuple(fc.constantFrom('/', '//', '', 'http://', `${url}&`), hostileText).map(parts => parts.join('')),
  )

const HEADER_NAMES = [
  ...['host', 'origin', 'cookie', 'authorization', KEYS_HEADER, 'expect', 'range', 'if-range', 'if-none-match'],
  ...['accept', 'accept-encoding', 'accept-language', 'if-match', 'if-modified-since', 'transfer-encoding'],
  ...['content-type', 'content-encoding', 'content-length', 'x-forwarded-for', 'x-forwarded-host', 'x-forwarded-proto'],
  ...['sec-websocket-protocol', 'sec-websocket-extensions', ...Object.keys(UPGRADE_HEADERS)],
]
const HEADER_VALUES = ['gzip', 'br', 'chunked', '100-continue', 'http', 'bytes=9-1', 'application/json; charset=utf-7']

const hostileHeaders = fc.dictionary(
  fc.oneof({ weight: 8, arbitrary: fc.constantFrom(...HEADER_NAMES) }, inheritedName),
  fc.oneof(
    hostileText,
    hostileText.map(text => `Bearer ${text}`),
    fc.constantFrom(...HEADER_VALUES),
  ),
  { maxKeys: 3 },
)

/** Replaces some fields of a JSON body, or all of it. */
function mutatedBody(body: object): fc.Arbitrary<string> {
  const value = fc.oneof(hostileText, fc.jsonValue(), fc.dictionary(inheritedName, fc.jsonValue()))
  const fields = Object.entries(body).map(([name, usual]) => [name, sometimes<unknown>(usual, value)] as const)
  const json = fc.record(Object.fromEntries(fields)).map(mutated => JSON.stringify(mutated))
  return fc.oneof({ weight: 6, arbitrary: json }, fc.json(), hostileText)
}

/** Encodes an HTTP request without checking any part of it. */
export function encodeRequest(method: string, url: string, headers: Record<string, string>, body = ''): Buffer {
  const all = { ...(body !== '' && { 'content-length': body.length }), ...headers }
  const lines = [`${method} ${url} HTTP/1.1`, ...Object.entries(all).map(([name, value]) => `${name}: ${value}`)]
  return Buffer.from(`${lines.join('\r\n')}\r\n\r\n${body}`, 'latin1')
}

function mutatedRequest(method: string, url: string, headers: Record<string, string>, body?: object) {
  return fc
    .tuple(
      sometimes(method, fc.oneof(fc.constantFrom(...METHODS), hostileText)),
      mutatedUrl(url),
      hostileHeaders.map(hostile => ({ ...headers, ...hostile })),
      body === undefined ? fc.constant('') : mutatedBody(body),
    )
    .map(parts => encodeRequest(...parts))
}

/** The frames that follow an upgrade: the acknowledgement of the join, nearly valid messages, and then noise. */
export const hostileFrames: fc.Arbitrary<Buffer> = fc
  .tuple(
    fc.array(
      fc.oneof(
        fc.nat().map(seed => fuzzMessage(seed, 'student')),
        inheritedName.map(type => encodeFrame(OPCODE.bytes, encodeMessage(type, { seq: 1 }))),
      ),
    ),
    fc.nat().map(fuzzBytes),
  )
  .map(([messages, noise]) =>
    Buffer.concat([encodeFrame(OPCODE.bytes, Buffer.of(Protocol.JOIN_ROOM)), ...messages, noise]),
  )

/** One request or upgrade, or several that are pipelined. */
export function hostileRequests({ host, code, token, asset }: KnownValues): fc.Arbitrary<Buffer> {
  const headers = {
    host,
    authorization: `Bearer ${token}`,
    'content-type': 'application/json',
    'accept-encoding': 'gzip',
  }
  const api = `/api/classes/${code}`
  const piece = `${api}/work/own/sheet.explain.r0`
  const readUrls = [
    ...[`/${code}`, '/play', '/replay/id', `/assets/${asset}`, '/api/ping?server=a', '/healthz', '/metrics'],
    ...[api, `${api}/recordings`, `${api}/work/homework/id/pass`, `${piece}/history/1`, `/api/projector/${code}`],
    ...['/api/recordings/id', '/api/recordings/id/about'],
  ]
  const upgradeUrls = [
    PREFLIGHT_PATH,
    '/preflight/TRIAL2?sessionId=preflight',
    `/process/${code}?sessionId=123456789&reconnectionToken=token`,
  ]
  const upgrade = fc.oneof(...upgradeUrls.map(url => mutatedRequest('GET', url, { host, ...UPGRADE_HEADERS })))
  const request = fc.oneof(
    fc.oneof(...readUrls.map(url => mutatedRequest('GET', url, headers))),
    fc.oneof(
      mutatedRequest('POST', `/matchmake/joinById/${code}`, headers, { role: 'student', name: 'Eve', token }),
      mutatedRequest('POST', `${api}/work/students?exercise=id`, headers, { name: 'Eve' }),
      mutatedRequest('PUT', piece, headers, { baseRevision: 0, writer: 'w', count: 1, content: 'x', submit: true }),
    ),
    fc.tuple(upgrade, hostileFrames).map(parts => Buffer.concat(parts)),
  )
  const pipelined = fc.array(request, { minLength: 2, maxLength: 4 }).map(parts => Buffer.concat(parts))
  return fc.oneof({ weight: 5, arbitrary: request }, pipelined)
}

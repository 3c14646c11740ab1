/** Compresses text into a URL fragment, which browsers do not send to the server. */

/** Mail and chat programs truncate longer links. */
export const FRAGMENT_CHARS_MAX = 8_000
/** Largest decompressed size. */
const TEXT_BYTES_MAX = 65_536

async function transformBytes(
  bytes: Uint8Array<ArrayBuffer>,
  stream: ReadableWritablePair<Uint8Array<ArrayBuffer>, BufferSource>,
  bytesMax: number,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader()
  for (;;) {
    const { done, value } = await reader.read()
    if (done) break
    length += value.length
    // Guard against decompression bombs.
    if (length > bytesMax) {
      await reader.cancel()
      return null
    }
    chunks.push(value)
  }
  const result = new Uint8Array(length)
  let offset = 0
  for (const chunk of chunks) {
    result.set(chunk, offset)
    offset += chunk.length
  }
  return result
}

const toBase64Url = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '')
const fromBase64Url = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0))

/** Returns `prefix`, such as `#plan=`, followed by the compressed text. Returns null if that is too long for a link. */
export async function encodeFragment(prefix: string, text: string): Promise<string | null> {
  const compressed = await transformBytes(
    new TextEncoder().encode(text),
    new CompressionStream('deflate-raw'),
    TEXT_BYTES_MAX,
  )
  const fragment = compressed === null ? '' : prefix + toBase64Url(compressed)
  return fragment === '' || fragment.length > FRAGMENT_CHARS_MAX ? null : fragment
}

/** Decodes the part of a fragment after `prefix`, which the caller has checked. Returns null if it is invalid. */
export async function decodeFragment(prefix: string, hash: string): Promise<string | null> {
  if (hash.length > FRAGMENT_CHARS_MAX) return null
  try {
    const bytes = await transformBytes(
      fromBase64Url(hash.slice(prefix.length)),
      new DecompressionStream('deflate-raw'),
      TEXT_BYTES_MAX,
    )
    return bytes === null ? null : new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

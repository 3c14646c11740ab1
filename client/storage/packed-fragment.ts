/** Packs bytes for a fragment, and reads the compressed lessons and fault plans in the links of version 1.1. */

/** No such link has a longer fragment. */
const FRAGMENT_CHARS_MAX = 8_000
/** Largest decompressed size. */
const TEXT_BYTES_MAX = 65_536

/** Returns null if the result would be too large. */
async function decompress(bytes: Uint8Array<ArrayBuffer>): Promise<ArrayBuffer | null> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader()
  for (;;) {
    const { done, value } = await reader.read()
    if (done) break
    length += value.length
    // Guard against decompression bombs.
    if (length > TEXT_BYTES_MAX) {
      await reader.cancel()
      return null
    }
    chunks.push(value)
  }
  return new Blob(chunks).arrayBuffer()
}

export const toBase64Url = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')

/** Throws if the text is not Base64. */
export const fromBase64Url = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0))

/** Decodes the part of a fragment after `prefix`, which the caller has checked. Returns null if it is invalid. */
export async function decodeFragment(prefix: string, hash: string): Promise<string | null> {
  if (hash.length > FRAGMENT_CHARS_MAX) return null
  try {
    const bytes = await decompress(fromBase64Url(hash.slice(prefix.length)))
    return bytes === null ? null : new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

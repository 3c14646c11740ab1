/** Compresses and decompresses text with the browser's gzip streams. */

export async function gzip(text: string): Promise<Blob> {
  return new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob()
}

/** Tests whether a file starts with the gzip magic number. */
export async function isGzip(file: Blob): Promise<boolean> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer())
  return first === 0x1f && second === 0x8b
}

export type GunzipResult = { ok: true; text: string } | { ok: false; reason: 'damaged' | 'tooLarge' }

/**
 * Decompresses a gzip file to text. Stops at `bytesMax` to guard against decompression bombs. Rejects with the signal's
 * reason if it aborts.
 */
export async function gunzip(file: Blob, bytesMax: number, signal?: AbortSignal): Promise<GunzipResult> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader()
  const decoder = new TextDecoder()
  let text = ''
  let bytes = 0
  for (;;) {
    const chunk = await reader.read().catch(() => null)
    signal?.throwIfAborted()
    if (chunk === null) return { ok: false, reason: 'damaged' }
    if (chunk.done) return { ok: true, text: text + decoder.decode() }
    bytes += chunk.value.byteLength
    if (bytes > bytesMax) {
      void reader.cancel().catch(() => undefined)
      return { ok: false, reason: 'tooLarge' }
    }
    text += decoder.decode(chunk.value, { stream: true })
  }
}

// Films pages with Chromium's screencast, and joins the clips into a looping GIF with ffmpeg.
import { execFileSync } from 'node:child_process'
import type { Page } from 'playwright-core'
import { isMissing } from '../helpers/needs.ts'

const FRAMES_PER_SECOND = 10
const WIDTH_PX = 1_024

/** Throws if ffmpeg is missing. */
export function requireFfmpeg(): void {
  if (isMissing('ffmpeg')) throw new Error('The animation needs the program ffmpeg on the PATH.')
}

/** Films a page in real time, and returns its frames as PNG files at a constant rate. */
export async function film(page: Page, durationMs: number): Promise<Buffer[]> {
  const cdp = await page.context().newCDPSession(page)
  const firstFrame = new Promise(resolve => cdp.once('Page.screencastFrame', resolve))
  const changes: { atMs: number; png: Buffer }[] = []
  cdp.on('Page.screencastFrame', ({ data, sessionId }) => {
    changes.push({ atMs: performance.now(), png: Buffer.from(data, 'base64') })
    // The last acknowledgement can fail, because the session has been detached.
    cdp.send('Page.screencastFrameAck', { sessionId }).catch(() => {})
  })
  await cdp.send('Page.startScreencast', { format: 'png' })
  await firstFrame
  const startMs = performance.now()
  await page.waitForTimeout(durationMs)
  await cdp.detach()
  const frameMs = 1_000 / FRAMES_PER_SECOND
  return Array.from({ length: durationMs / frameMs }, (_, n) => startMs + n * frameMs).flatMap(
    frameAtMs => changes.findLast(({ atMs }) => atMs <= frameAtMs)?.png ?? [],
  )
}

/** Encodes frames as a GIF. It has one palette and no dithering, so that unchanged areas take no space. */
export function encodeGif(frames: readonly Buffer[]): Buffer {
  const filter = `scale=${WIDTH_PX}:-1:flags=lanczos,split[a][b];[a]palettegen[palette];[b][palette]paletteuse=dither=none`
  const input = ['-f', 'image2pipe', '-framerate', `${FRAMES_PER_SECOND}`, '-i', '-']
  return execFileSync('ffmpeg', ['-v', 'error', ...input, '-vf', filter, '-f', 'gif', '-'], {
    input: Buffer.concat(frames),
    maxBuffer: Infinity,
  })
}

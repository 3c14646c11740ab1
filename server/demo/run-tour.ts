// Runs the tour in its Web Worker, and handles the messages of the demo page.

import { loadMission } from '#platform'
import { DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { MessageFromDemo, MessageToDemo } from '#shared/wire/demo.ts'
import { ManualClock, TICK_MS } from './clock.ts'
import { Tour, TOUR_SEED } from './tour.ts'

/** After a longer delay, as in a hidden tab, the class continues where it was instead of catching up. */
const LAG_MS_MAX = 2_000

const setRealTimeout = setTimeout.bind(globalThis)
const clock = new ManualClock()
// A failed download is retried on real timers, so the clock takes over only afterwards.
const ready = loadMission(DEMO_MISSION_ID).then(() => clock.install())

const post = (message: MessageFromDemo): void => postMessage(message)
let tour: Tour | null = null

/** Advances the class at the speed of the real clock. */
async function runInRealTime(running: Tour): Promise<never> {
  post({ kind: 'opened', keys: await running.open() })
  for (let dueMs = performance.now(); ; dueMs += TICK_MS) {
    const hasJumped = await running.advance()
    const nowMs = performance.now()
    if (hasJumped || nowMs - dueMs > LAG_MS_MAX) dueMs = nowMs
    if (dueMs > nowMs) await new Promise(resolve => void setRealTimeout(resolve, dueMs - nowMs))
  }
}

export async function receive({ data, ports: [port] }: MessageEvent<MessageToDemo>): Promise<void> {
  await ready
  switch (data.kind) {
    case 'open':
      tour = new Tour({ ...data, clock, seed: TOUR_SEED, onStatus: status => post({ kind: 'status', status }) })
      return void runInRealTime(tour).catch(reportError)
    case 'go':
      return tour?.goTo(data.to)
    case 'continue-story':
      return tour?.continueStory()
    case 'visitor-plays':
      return tour?.setVisitorPlaying(data.on)
    case 'join':
      return port && tour?.views.connect(data.options, port)
    case 'fetch':
      return void tour?.respond(data.path).then(response => port?.postMessage(response), reportError)
  }
}

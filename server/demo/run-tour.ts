// Runs the tour in its Web Worker, and handles the messages of the demo page.

import { loadMission } from '#platform'
import { DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { MessageFromDemo, MessageToDemo, Moment, VisitorInputs } from '#shared/wire/demo.ts'
import { ManualClock, TICK_MS } from './clock.ts'
import { Tour } from './tour.ts'

/** After a longer delay, as in a hidden tab, the class continues where it was instead of catching up. */
const LAG_MS_MAX = 2_000

const setRealTimeout = setTimeout.bind(globalThis)
const clock = new ManualClock()
// A failed download is retried on real timers, so the clock takes over only afterwards.
const ready = loadMission(DEMO_MISSION_ID).then(() => clock.install())

const post = (message: MessageFromDemo): void => postMessage(message)
let tour: Tour | null = null

/** Advances the class at the speed of the real clock. */
async function runInRealTime(running: Tour, moment: Moment, inputs: VisitorInputs): Promise<never> {
  post({ kind: 'opened', keys: await running.open(moment, inputs) })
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
      tour = new Tour({ title: data.title, clock, onStatus: status => post({ kind: 'status', status }) })
      return void runInRealTime(tour, data.moment, data.inputs).catch(reportError)
    case 'go':
      return tour?.goTo(data.to)
    case 'show-frame':
      return tour?.showFrame(data.frame)
    case 'visitor-plays':
      return tour?.setVisitorPlaying(data.on)
    case 'join':
      return port && tour?.views.connect(data.options, port)
    case 'fetch':
      return void tour?.demo.respond(data.path).then(response => port?.postMessage(response), reportError)
  }
}

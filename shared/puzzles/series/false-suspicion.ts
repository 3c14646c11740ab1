// A timeout cannot tell a crashed worker from a slow one (Chandra and Toueg, "Unreliable Failure Detectors for Reliable
// Distributed Systems", 1996).

import { texts } from '#text/puzzles/heartbeat'
import type { HeartbeatTypes } from '../../missions/heartbeat/state.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation } from '../puzzle.ts'
import { COORDINATOR, cluster, fixedTimeout, isRunningJob, runJob, silenceTimer } from './heartbeat.ts'

const t = texts.falseSuspicion
const running = { label: texts.labels.running, isReached: isRunningJob }

/** The coordinator moved the job away from a worker that was only paused, or whose heartbeats were lost. */
function explain(win: Evidence<HeartbeatTypes>): Explanation | undefined {
  const [first, ...later] = win.sent('job')
  const moved = later.find(({ to }) => to !== first?.to)
  if (first === undefined || moved === undefined) return undefined
  const worker = first.to
  const suspected = win
    .facts('acted', COORDINATOR)
    .findLast(({ n, action }) => n < moved.n && action.kind === 'suspect' && action.peer === worker)
  if (suspected === undefined) return undefined
  const heard = win.delivered('heartbeat', COORDINATOR).findLast(({ n, from }) => n < suspected.n && from === worker)
  const heartbeats = win.sent('heartbeat', worker)
  const lastHeard = heartbeats.find(({ message }) => message === heard?.message)
  const isInSilence = ({ n }: { n: number }): boolean => n > (lastHeard?.n ?? 0) && n < suspected.n
  const lost = win.facts('lost').map(({ message }) => message)
  const lostCount = heartbeats.filter(sent => isInSilence(sent) && lost.includes(sent.message)).length
  const wasPaused = win.facts('paused', worker).some(isInSilence)
  if (!wasPaused && lostCount === 0) return undefined
  const text = { moment: t.moment, harm: wasPaused ? t.harms.paused : t.harms.lost }
  return { at: suspected, flaw: texts.rules.suspect, text, values: { worker, other: moved.to, lostCount } }
}

export const falseSuspicion = defineSeries<HeartbeatTypes>({
  missionId: 'heartbeat',
  setup: {
    ...cluster,
    durationMs: 32_000,
    timings: { heartbeatIntervalMs: 6_000, jobMs: 21_000, ...fixedTimeout(15_000) },
    requests: [runJob(3_000)],
    tools: { drop: 0 },
    conditions: [
      { ...running, text: t.conditions.first, node: 'A' },
      {
        ...running,
        text: t.conditions.second,
        question: t.question,
        node: 'C',
        needsTimer: { timer: silenceTimer('A'), miss: t.noSuspicion },
      },
    ],
    rules: [texts.rules.heartbeat, texts.rules.job, texts.rules.suspect, texts.rules.trust],
    legend: t.legend,
  },
  puzzles: [
    { id: 'false-suspicion', attack: ['drop A>B beat 2 #1', 'drop A>B beat 3 #1'], explain, text: t.falseSuspicion },
    {
      id: 'longer-timeout',
      timings: fixedTimeout(22_000),
      tools: { drop: 0, pause: 19_000 },
      attack: ['pause A 5400'],
      legend: t.pauseLegend,
      explain,
      text: t.longerTimeout,
    },
  ],
  fix: null,
  ending: t.ending,
  source: {
    title: 'GitHub: Downtime last Saturday (2012)',
    url: 'https://github.blog/2012-12-26-downtime-last-saturday/',
    isRelated: true,
  },
})

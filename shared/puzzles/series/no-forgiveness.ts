// A failure detector must be able to retract a suspicion: eventual accuracy (Chandra and Toueg, "Unreliable Failure
// Detectors for Reliable Distributed Systems", 1996).

import { texts } from '#text/puzzles/heartbeat'
import type { HeartbeatTypes } from '../../missions/heartbeat/state.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation } from '../puzzle.ts'
import { COORDINATOR, WORKERS, cluster, fixedTimeout, ignores, runJob } from './heartbeat.ts'

const t = texts.noForgiveness
const commonRules = [texts.rules.heartbeat, texts.rules.job, texts.rules.suspect]

/** The decisive heartbeat is the first that should have ended a suspicion. */
function explain(win: Evidence<HeartbeatTypes>): Explanation | undefined {
  const actions = win.facts('acted', COORDINATOR)
  const ignored = win
    .delivered('heartbeat', COORDINATOR)
    .find(heartbeat =>
      actions.some(({ n, action }) => n < heartbeat.n && action.kind === 'suspect' && action.peer === heartbeat.from),
    )
  if (ignored === undefined || win.sent('job').length > 0) return undefined
  return { at: ignored, flaw: texts.rules.ignore, text: t.noForgiveness }
}

export const noForgiveness = defineSeries<HeartbeatTypes>({
  missionId: 'heartbeat',
  setup: {
    ...cluster,
    durationMs: 40_000,
    misconceptions: ['no-forgiveness'],
    timings: { heartbeatIntervalMs: 6_000, jobMs: 2_000, ...fixedTimeout(13_000) },
    requests: [runJob(32_500)],
    tools: { partition: 6_000 },
    conditions: [
      {
        text: t.conditions.ignored,
        node: COORDINATOR,
        label: texts.labels.ignores({ workers: WORKERS.join(', ') }),
        isReached: self => WORKERS.every(worker => ignores(self, worker)),
        before: 0,
      },
    ],
    rules: [...commonRules, texts.rules.ignore],
    legend: t.legend,
  },
  puzzles: [{ id: 'no-forgiveness', attack: ['partition B 6400'], explain, text: t.noForgiveness }],
  fix: { rules: [...commonRules, texts.rules.trust] },
  ending: t.ending,
  source: {
    title: 'RisingWave, issue 10336: Potential bug: node may fail to join cluster when meta marks the node as expired',
    url: 'https://github.com/risingwavelabs/risingwave/issues/10336',
  },
})

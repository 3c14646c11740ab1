// Joins the start positions with their text: the briefing, the instructor's cues, and the account of how a round ended.

import type { PositionsText } from '#text/missions/replicated-log'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/start-position.ts'
import type { SimMs } from '../../../sim/model/types.ts'
import { withClosing } from '../../kit/play.ts'
import { FIGURE_7_LOGS, figure7, watchFigure7 } from '../positions/figure-7.ts'
import { FIGURE_8_LOGS, figure8, figure8e, watchFigure8 } from '../positions/figure-8.ts'
import type { ReplicatedLogTypes } from '../state.ts'

type Watcher = ReturnType<ClosingQuestion['watch']>

function narrateFigure7(t: PositionsText['figure7']): Watcher {
  const watcher = watchFigure7()
  return {
    ...watcher,
    outcome() {
      const { winner, wasElectable, losers, laterLeaders, truncations, lostFrom } = watcher.outcome()
      const describeWinner = wasElectable ? t.won : t.wonWrongly
      return {
        verdict: winner === undefined ? t.noWinner : describeWinner({ node: winner }),
        story: [
          ...(losers.length === 0 ? [] : [t.losers({ nodes: losers, count: losers.length })]),
          ...(laterLeaders.length === 0 ? [] : [t.laterLeaders({ nodes: laterLeaders })]),
          truncations.length === 0 ? t.noTruncation : t.truncations({ truncations: truncations.map(t.truncation) }),
          truncations.some(({ isInCommonPrefix }) => isInCommonPrefix) ? t.prefixTruncated : t.prefixSurvived,
        ].join(' '),
        lostFrom,
      }
    },
  }
}

function narrateFigure8(t: PositionsText['figure8']): Watcher {
  const watcher = watchFigure8()
  return {
    ...watcher,
    outcome() {
      const { verdict, commit, leader, lostMajorityAtMs, replicas, lostFrom } = watcher.outcome()
      const events: { atMs: SimMs; text: string }[] = []
      if (commit !== null) events.push({ atMs: commit.atMs, text: t.committed(commit) })
      if (leader !== undefined) events.push({ atMs: leader.atMs, text: t.elected(leader) })
      if (lostMajorityAtMs !== null)
        events.push({ atMs: lostMajorityAtMs, text: t.lostMajority({ atMs: lostMajorityAtMs }) })
      const sentences = events.toSorted((a, b) => a.atMs - b.atMs).map(({ text }) => text)
      return { verdict: t.verdicts[verdict], story: [...sentences, t.finalReplicas({ replicas })].join(' '), lostFrom }
    },
  }
}

export function createPositions(t: PositionsText): { [id: string]: StartPosition<ReplicatedLogTypes> } {
  const { picture } = t
  const { answer, ...intro } = t.figure8e
  const figure8eText = { intro, closing: { ...t.figure8.closing, answer }, picture }
  return {
    'figure-7': withClosing(figure7, { ...t.figure7, picture }, FIGURE_7_LOGS, () => narrateFigure7(t.figure7)),
    'figure-8': withClosing(figure8, { ...t.figure8, picture }, FIGURE_8_LOGS, () => narrateFigure8(t.figure8)),
    'figure-8e': withClosing(figure8e, figure8eText, FIGURE_8_LOGS, () => narrateFigure8(t.figure8)),
  }
}

// The debrief of a violation for which nobody is at fault, because a clock left its bound: the student's interval, true
// time outside the bad clock's interval, and an interval that would have been wide enough.

import type { PlayText } from '#text/missions/truetime'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { ReviewedDecision } from '../../../sim/model/view/play.ts'
import type { DecisionPictures } from '../../kit/mistakes.ts'
import { intervalNow } from '../queries.ts'
import type { TrueTimeTypes } from '../state.ts'
import { intervalsOf, trueTimeOf } from './bets.ts'
import { timelineOf } from './board.ts'
import { intervalsPanel, panelOf } from './panels.ts'
import type { Marker } from './timeline.ts'

type Moment = ReviewedDecision<TrueTimeTypes> & { violation: FactOf<'violated'> }

export function explainBadClock(moment: Moment, t: PlayText): DecisionPictures {
  const { self, truth, violation } = moment
  const { badClock, saw } = t.debrief
  const badNode = String(violation.values['badClock'])
  const trueTime = trueTimeOf(truth)
  const bad = intervalsOf(truth).find(owner => owner.self.id === badNode)
  // A poll may have corrected the interval since the request began, and a time master has none.
  const missed =
    bad?.interval && (trueTime < bad.interval.earliest || trueTime > bad.interval.latest) ? bad.interval : null
  const interval = intervalNow(self)
  const timeline = { ...timelineOf(self, undefined, t.board), commitAt: undefined }
  const shown = missed ?? interval
  const widened = shown && {
    earliest: Math.min(shown.earliest, trueTime - 1),
    latest: Math.max(shown.latest, trueTime + 1),
  }
  const marker: Marker = { timestamp: trueTime, label: t.pictures.trueTime, color: 'ink', isElsewhere: true }
  const truthCaption =
    missed === null ? t.debrief.truth.unknown({ trueTime }) : badClock.outside({ trueTime, node: badNode, ...missed })
  const isOwn = badNode === self.id
  return {
    decision: isOwn
      ? missed === null
        ? badClock.ownClock
        : badClock.leftOwnInterval
      : badClock.otherClock({ node: badNode }),
    saw: panelOf(timeline, interval === null ? saw.noInterval : badClock.trusted(interval), t),
    truth: intervalsPanel(moment, undefined, truthCaption, t),
    advice: panelOf({ key: timeline.key, versions: [], interval: widened, marker }, badClock.advice, t),
  }
}

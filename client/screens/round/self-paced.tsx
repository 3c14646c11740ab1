// The parts of the round's screen that only a self-paced round has.

import type { IdleStatus, Situation } from '#shared/sim/model/view/play.ts'
import { Icon } from '../../components/icon.tsx'
import type { AnswerVerdict, PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import type { SeatState } from '../../model/student/student-types.ts'
import { texts } from '#text/play'
import { EventGlyph } from './decision-card.tsx'
import type { DecisionCardProps } from './decision-card.tsx'

type Content = Pick<DecisionCardProps, 'cardKey' | 'glyph' | 'facts' | 'rule' | 'feedback' | 'isSilent'> &
  Partial<Pick<DecisionCardProps, 'options'>>

interface Moment {
  seat: SeatState
  /** The situation that the node is working on or waiting in. */
  situation: Situation | null
  pacing: PacingView
}

function describeVerdict({ mission, self }: SeatState, verdict: AnswerVerdict): Content {
  const { mistake, isJudged, isNewlyMastered } = verdict
  const explanation = mistake && mission.view.describeMistake(self.id, mistake)
  if (explanation !== null)
    return {
      cardKey: 'verdict',
      glyph: <Icon name="cross" sizePx={24} />,
      facts: texts.pacing.wrong(verdict),
      rule: explanation.advice ?? explanation.sentence,
      options: [{ id: 'continue', label: texts.pacing.continue }],
    }
  return {
    cardKey: 'verdict',
    glyph: <Icon name={isJudged ? 'check' : 'chosen'} sizePx={24} />,
    facts: isJudged ? texts.pacing.right(verdict) : texts.card.youChose(verdict),
    feedback: isNewlyMastered ? { kind: 'remark', text: texts.pacing.mastered } : null,
  }
}

const describeStatus = ({ facts, note }: IdleStatus): Content => ({
  cardKey: 'idle',
  glyph: <Icon name="eye" sizePx={24} />,
  facts,
  feedback: { kind: 'remark', text: note },
})

function describeActivity({ seat: { mission, self }, situation, pacing }: Moment): Content {
  const { latest } = pacing.automatic
  // The heading stays the same through a run of automatic answers, which come too fast to read each.
  if (latest !== null)
    return {
      cardKey: 'idle',
      glyph: <Icon name="bot" sizePx={24} />,
      facts: texts.pacing.nodeDecides,
      feedback: { kind: 'done', text: `${latest.situation.subject ?? latest.situation.facts} **${latest.label}**` },
    }
  if (situation !== null && !pacing.isWaiting) {
    const glyph = <EventGlyph mission={mission} event={situation.event} />
    return { cardKey: 'idle', glyph, facts: situation.subject ?? situation.facts }
  }
  return describeStatus(mission.play.idleStatus(self, situation))
}

/** Fills the card between questions: with the verdict on the last answer, then with what the node does or awaits. */
export function describeInterval(moment: Moment): Content {
  const { verdict, newStatus } = moment.pacing
  if (verdict !== null) return describeVerdict(moment.seat, verdict)
  if (newStatus !== null) return describeStatus(newStatus)
  // The node's activity changes faster than a screen reader could speak.
  return { ...describeActivity(moment), isSilent: true }
}

/** Says whether time runs, and how much the node has taken over. */
export function PacingStatus({ pacing: { question, verdict, automatic } }: { pacing: PacingView }) {
  const t = texts.pacing
  const isStopped = question !== null || Boolean(verdict?.mistake)
  return (
    <p class="pacing-status">
      <b>
        <Icon name={isStopped ? 'pause' : 'play'} />
        {question?.isSpotCheck ? t.spotCheck : isStopped ? t.stopped : t.running}
      </b>{' '}
      {automatic.count > 0 && <span>{t.automatic(automatic)}</span>}
    </p>
  )
}

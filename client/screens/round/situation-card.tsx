import { ActionFormView } from './action-form.tsx'
import { Icon } from '../../components/icon.tsx'
import type { DecisionCardView } from '../../model/student/card-controller.ts'
import type { PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-types.ts'
import type { OpenBet } from './bet.ts'
import { DecisionCard, EventGlyph } from './decision-card.tsx'
import { describeInterval } from './self-paced.tsx'

interface SituationCardProps {
  game: StudentSession
  seat: SeatState
  card: DecisionCardView
  /** Whether the card states its facts and its rule, or only its subject. */
  showsRule: boolean
  /** Set in a self-paced round, where a rule that is not shown can be unfolded. */
  pacing: PacingView | undefined
  /** Dismisses the verdict on a mistake. */
  onContinue: (() => void) | undefined
  hasKeys: boolean
  bet: OpenBet | null
}

/** Fills the decision card with the current situation, or else with what the node waits for and perhaps a bet. */
export function SituationCard({ game, seat, card, showsRule, pacing, onContinue, hasKeys, bet }: SituationCardProps) {
  const { cards } = game
  const { situation, prompt, form, feedback } = card
  if (pacing?.question === null && prompt === null)
    return (
      <DecisionCard
        options={[]}
        {...describeInterval({ seat, situation: card.boardSituation, pacing })}
        onPress={() => onContinue?.()}
      />
    )
  if (situation === null && prompt === null) {
    const status = seat.mission.play.idleStatus(seat.self)
    const note = bet?.text ?? status.note
    // Below a bet's question, the choice on the previous card would read as its answer.
    const ownFeedback = bet !== null && feedback?.kind === 'done' ? null : feedback
    return (
      <DecisionCard
        cardKey={bet?.key ?? 'idle'}
        glyph={<Icon name="eye" sizePx={24} />}
        facts={status.facts}
        feedback={ownFeedback ?? { kind: 'remark', text: note }}
        options={bet?.options ?? []}
        hasKeys={hasKeys}
        onPress={id => bet?.place(id)}
      />
    )
  }
  const deadline =
    situation === null || situation.deadlineMs === null
      ? null
      : { leftMs: situation.deadlineMs - seat.self.clockMs, totalMs: situation.deadlineMs - situation.sinceMs }
  const subject = showsRule ? undefined : situation?.subject
  const isPromptBelowFacts = situation !== null && prompt !== null
  return (
    <DecisionCard
      cardKey={situation?.key ?? 'shortcut'}
      glyph={situation && <EventGlyph mission={seat.mission} event={situation.event} />}
      facts={subject ?? situation?.facts ?? prompt ?? ''}
      revision={situation?.revision}
      rule={showsRule || pacing !== undefined ? situation?.rule : undefined}
      isRuleFolded={card.isRuleFolded}
      feedback={feedback ?? (isPromptBelowFacts && form === null ? { kind: 'remark', text: `**${prompt}**` } : null)}
      deadline={deadline}
      options={card.options}
      hasKeys={hasKeys}
      onPress={cards.press}
    >
      {form !== null && (
        <ActionFormView
          key={JSON.stringify(form.action)}
          seat={seat}
          form={form}
          label={prompt ?? ''}
          onSubmit={cards.submitForm}
          onCancel={cards.cancel}
        />
      )}
    </DecisionCard>
  )
}

import { isGuided } from '#shared/sim/model/stages.ts'
import { ActionFormView } from './action-form.tsx'
import { Icon } from '../../components/icon.tsx'
import type { DecisionCardView } from '../../model/student/card-controller.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-types.ts'
import { texts } from '#text/play'
import type { OpenBet } from './bet.ts'
import { DecisionCard, EventGlyph } from './decision-card.tsx'

interface SituationCardProps {
  game: StudentSession
  seat: SeatState
  card: DecisionCardView
  hasKeys: boolean
  bet: OpenBet | null
}

/** Fills the decision card with the current situation or, if there is none, with a bet or the node's status. */
export function SituationCard({ game, seat, card, hasKeys, bet }: SituationCardProps) {
  const { cards } = game
  const { situation, prompt, form, feedback } = card
  if (situation === null && prompt === null) {
    const status = bet === null ? seat.mission.play.idleStatus?.(seat.self) : undefined
    const note = bet?.note ?? status?.note
    // Below a bet's question, the choice on the previous card would read as its answer.
    const ownFeedback = bet !== null && feedback?.kind === 'done' ? null : feedback
    return (
      <DecisionCard
        cardKey={bet?.key ?? 'idle'}
        glyph={<Icon name={bet === null ? 'eye' : 'help'} sizePx={24} />}
        facts={bet?.question ?? status?.facts ?? texts.card.idle}
        feedback={ownFeedback ?? (note === undefined ? null : { kind: 'remark', text: note })}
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
  const subject = isGuided(seat.stage) ? undefined : situation?.subject
  const isPromptBelowFacts = situation !== null && prompt !== null
  return (
    <DecisionCard
      cardKey={situation?.key ?? 'shortcut'}
      glyph={situation && <EventGlyph mission={seat.mission} event={situation.event} />}
      facts={subject ?? situation?.facts ?? prompt ?? ''}
      revision={situation?.revision}
      rule={isGuided(seat.stage) ? situation?.rule : undefined}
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

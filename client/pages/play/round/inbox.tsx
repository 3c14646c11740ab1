import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import { InboxCard } from '../../../components/inbox-cards.tsx'
import type { ActionPanel, MessageCard } from '../../../model/student/action-panel.ts'
import { texts } from '../../../texts/play.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { focusFirstButton } from './focus.ts'
import { GlossaryText } from './glossary-text.tsx'
import { ActionButtons } from './action-buttons.tsx'
import { RuleCard } from './rule-card.tsx'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

function InboxCardView({
  game,
  card,
  mission,
  clockMs,
  controls,
}: {
  game: StudentSession
  card: MessageCard
  mission: Mission
  clockMs: ClockMs
  controls: ActionPanel
}) {
  const spec = mission.protocol.messages[card.message.body.kind]
  if (spec === undefined) return null
  const answered = card.message.handled ? game.student.answerLabels.get(card.message.n) : undefined
  const isSelectable = card.buttons.length > 0 && card.state !== 'hot'
  const { glossary } = mission.lesson
  const explanation = answered === undefined ? card.description.why : texts.youDid(answered)
  return (
    <InboxCard
      packet={{ family: spec.family, glyph: spec.glyph, hollow: spec.isHollow?.(card.message.body) ?? false }}
      sentence={<GlossaryText text={card.description.text} glossary={glossary} />}
      explanation={explanation && <GlossaryText text={explanation} glossary={glossary} />}
      kind={card.repeatCount > 1 ? texts.times(spec.name, card.repeatCount) : spec.name}
      age={texts.ago(formatSecondsWithUnit(clockMs - card.message.atMs, 'running'))}
      state={card.state}
      {...(isSelectable
        ? {
            onPick: () => {
              game.controller.select('message', card.message.n)
              focusFirstButton('.slip-hot')
            },
          }
        : {})}
    >
      {card.state === 'hot' && (
        <ActionButtons
          game={game}
          choices={card.buttons}
          isHighlighted={() => card.description.early !== true}
          peers={Object.keys(controls.view.peers)}
        />
      )}
    </InboxCard>
  )
}

/** Lists received messages: those awaiting a response first, then newest first. */
export function Inbox({
  game,
  controls,
  mission,
  level,
  clockMs,
  onRules,
}: {
  game: StudentSession
  controls: ActionPanel
  mission: Mission
  level: Level
  clockMs: ClockMs
  onRules: () => void
}) {
  // If no card has a button, the list itself must be focusable so that it can be scrolled by keyboard.
  const hasNoActions = controls.cards.length > 0 && controls.cards.every(card => card.buttons.length === 0)
  return (
    <section class="side side-left" aria-label={texts.inboxTitle}>
      <h2 class="side-head">
        {texts.inboxTitle}
        <span>{texts.waitsFirst}</span>
      </h2>
      <div class="side-list" {...(hasNoActions ? { tabIndex: 0, role: 'group', 'aria-label': texts.inboxTitle } : {})}>
        {controls.cards.length === 0 && (
          <p class="side-empty">{game.student.crash.value === null ? texts.inboxEmpty : texts.inboxDown}</p>
        )}
        {controls.cards.map(card => (
          <InboxCardView
            key={card.message.n}
            game={game}
            card={card}
            mission={mission}
            clockMs={clockMs}
            controls={controls}
          />
        ))}
      </div>
      <RuleCard mission={mission} level={level} onOpen={onRules} />
    </section>
  )
}

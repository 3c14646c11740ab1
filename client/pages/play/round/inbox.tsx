import type { Mission } from '#shared/sim/model/scenario.ts'
import type { ClockMs, Level } from '#shared/sim/model/types.ts'
import { Card } from '../../../components/slips.tsx'
import type { Desk, MessageCard } from '../../../model/student/desk.ts'
import { texts } from '../../../texts/play.ts'
import type { Game } from '../../../model/student/game.ts'
import { focusHot } from './focus-hot.ts'
import { Glossed } from './glossed.tsx'
import { Keys } from './keys.tsx'
import { RuleCard } from './rule-card.tsx'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

function Slip({
  game,
  card,
  mission,
  clockMs,
  desk,
}: {
  game: Game
  card: MessageCard
  mission: Mission
  clockMs: ClockMs
  desk: Desk
}) {
  const spec = mission.messages[card.letter.body.kind]
  if (spec === undefined) return null
  const answered = card.letter.handled ? game.student.answered.get(card.letter.n) : undefined
  const pickable = card.choices.length > 0 && card.state !== 'hot'
  const { glossary } = mission.lesson
  const why = answered === undefined ? card.description.why : texts.youDid(answered)
  return (
    <Card
      packet={{ family: spec.family, letter: spec.letter, hollow: spec.isHollow?.(card.letter.body) ?? false }}
      sentence={<Glossed text={card.description.text} glossary={glossary} />}
      why={why && <Glossed text={why} glossary={glossary} />}
      kind={card.times > 1 ? texts.times(spec.name, card.times) : spec.name}
      age={texts.ago(formatSecondsWithUnit(clockMs - card.letter.atMs, 'running'))}
      state={card.state}
      {...(pickable
        ? {
            onPick: () => {
              game.hands.take('letter', card.letter.n)
              focusHot('.slip-hot')
            },
          }
        : {})}
    >
      {card.state === 'hot' && (
        <Keys
          game={game}
          choices={card.choices}
          hot={() => card.description.early !== true}
          peers={Object.keys(desk.view.peers)}
        />
      )}
    </Card>
  )
}

/** Lists received messages: those awaiting a response first, then newest first. */
export function Inbox({
  game,
  desk,
  mission,
  level,
  clockMs,
  onRules,
}: {
  game: Game
  desk: Desk
  mission: Mission
  level: Level
  clockMs: ClockMs
  onRules: () => void
}) {
  // If no card has a button, the list itself must be focusable so that it can be scrolled by keyboard.
  const isBare = desk.cards.length > 0 && desk.cards.every(card => card.choices.length === 0)
  return (
    <section class="side side-left" aria-label={texts.inboxTitle}>
      <h2 class="side-head">
        {texts.inboxTitle}
        <span>{texts.waitsFirst}</span>
      </h2>
      <div class="side-list" {...(isBare ? { tabIndex: 0, role: 'group', 'aria-label': texts.inboxTitle } : {})}>
        {desk.cards.length === 0 && (
          <p class="side-empty">{game.student.crash.value === null ? texts.inboxEmpty : texts.inboxDown}</p>
        )}
        {desk.cards.map(card => (
          <Slip key={card.letter.n} game={game} card={card} mission={mission} clockMs={clockMs} desk={desk} />
        ))}
      </div>
      <RuleCard mission={mission} level={level} onOpen={onRules} />
    </section>
  )
}

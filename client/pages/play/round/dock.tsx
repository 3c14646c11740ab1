import { useState } from 'preact/hooks'
import type { ClockMs } from '#shared/sim/model/types.ts'
import { Icon } from '../../../components/icon.tsx'
import type { Desk } from '../../../model/student/desk.ts'
import type { Seat } from '../../../model/student/known.ts'
import { hintsOf } from '../../../model/student/hint.ts'
import { nowLine } from '../../../model/student/now-line.ts'
import { texts } from '../../../texts/play.ts'
import { PredictionForm } from './crashed.tsx'
import type { Game } from '../../../model/student/game.ts'
import { Glossed } from './glossed.tsx'
import { Keys } from './keys.tsx'
import { Policy, policyLine } from './policy.tsx'

/** With more buttons than this, the help level's description would wrap onto its own row and is hidden. */
const keysBesideLevel = 2

/** The bottom bar: what needs attention now, and the actions that the node can take on its own initiative. */
export function Dock({
  game,
  desk,
  seat,
  clockMs,
  crashed,
}: {
  game: Game
  desk: Desk
  seat: Seat
  clockMs: ClockMs
  crashed: boolean
}) {
  const question = game.student.question.value
  const questionPrompt =
    question === null ? null : question.open && question.ownAnswer === null ? texts.answerFirst : texts.answerGiven
  const isPolicy = seat.level === 'L3'
  const {
    seen,
    spoken,
    verbs = [],
  }: { seen: string[]; spoken: string; verbs?: string[] } = questionPrompt !== null
    ? { seen: [questionPrompt], spoken: questionPrompt }
    : isPolicy
      ? policyLine(seat)
      : nowLine(desk, clockMs)
  const [hinting, setHinting] = useState(false)
  const hints = hinting && !crashed ? hintsOf(seat.mission, seat.level, { ...seat.self, clockMs }, desk) : []
  return (
    <section class="dock" aria-label={texts.dock}>
      {hinting && !crashed && (
        <div class="hint" id="hint" role="status">
          {hints.length > 0 && <b>{texts.hintTitle}</b>}{' '}
          {hints.length === 0
            ? texts.noHint
            : hints.map(sentence => (
                <span>
                  <Glossed text={sentence} glossary={seat.mission.lesson.glossary} />
                </span>
              ))}
        </div>
      )}
      {!crashed && !isPolicy && (
        <button
          type="button"
          class="hint-key"
          aria-expanded={hinting}
          aria-controls="hint"
          onClick={() => setHinting(!hinting)}
        >
          {hinting ? texts.hideHint : texts.hint}
        </button>
      )}
      <p class="now" aria-hidden="true">
        <Icon name="right" sizePx={22} />
        {(crashed ? [texts.crashed] : seen).map(part => (
          <span>{part}</span>
        ))}
      </p>
      <p class="sr-only" role="status">
        {crashed ? texts.crashed : spoken}
      </p>
      <div class="dock-keys">
        {crashed ? (
          <PredictionForm game={game} seat={seat} />
        ) : isPolicy ? (
          <Policy game={game} desk={desk} seat={seat} />
        ) : (
          <Keys
            game={game}
            choices={desk.dock}
            hot={({ id, action, warning }) =>
              (verbs.includes(id) || desk.view.suggestedChoices?.includes(action.kind) === true) && warning === null
            }
            peers={seat.self.peers}
          />
        )}
        {desk.dock.length <= keysBesideLevel && !isPolicy && (
          <p class="dock-level">
            <b>{texts.levelName(seat.level)}</b> {texts.levels[seat.level]}
          </p>
        )}
      </div>
    </section>
  )
}

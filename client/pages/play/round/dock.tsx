import { useState } from 'preact/hooks'
import type { ClockMs } from '#shared/sim/model/types.ts'
import { Icon } from '../../../components/icon.tsx'
import type { ActionPanel } from '../../../model/student/action-panel.ts'
import type { SeatState } from '../../../model/student/student-types.ts'
import { computeHints } from '../../../model/student/hint.ts'
import { buildStatusLine } from '../../../model/student/status-line.ts'
import { texts } from '../../../texts/play.ts'
import { RestartPredictionForm } from './crashed.tsx'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { GlossaryText } from './glossary-text.tsx'
import { ActionButtons } from './action-buttons.tsx'
import { PolicyPanel, policyPrompt } from './policy.tsx'

/** With more buttons than this, the help level's description would wrap onto its own row and is hidden. */
const BUTTONS_BESIDE_LEVEL_MAX = 2

/** The bottom bar: what needs attention now, and the actions that the node can take on its own initiative. */
export function ActionDock({
  game,
  controls,
  seat,
  clockMs,
  crashed,
}: {
  game: StudentSession
  controls: ActionPanel
  seat: SeatState
  clockMs: ClockMs
  crashed: boolean
}) {
  const question = game.student.question.value
  const questionPrompt =
    question === null ? null : question.open && question.ownAnswer === null ? texts.answerFirst : texts.answered
  const isPolicy = seat.level === 'L3'
  const {
    visible,
    spoken,
    verbs = [],
  }: { visible: string[]; spoken: string; verbs?: string[] } = questionPrompt !== null
    ? { visible: [questionPrompt], spoken: questionPrompt }
    : isPolicy
      ? policyPrompt(seat)
      : buildStatusLine(controls, clockMs)
  const [isHintOpen, setHintOpen] = useState(false)
  const hints =
    isHintOpen && !crashed ? computeHints(seat.mission, seat.level, { ...seat.self, clockMs }, controls) : []
  return (
    <section class="dock" aria-label={texts.dock}>
      {isHintOpen && !crashed && (
        <div class="hint" id="hint" role="status">
          {hints.length > 0 && <b>{texts.hintTitle}</b>}{' '}
          {hints.length === 0
            ? texts.noHint
            : hints.map(sentence => (
                <span>
                  <GlossaryText text={sentence} glossary={seat.mission.lesson.glossary} />
                </span>
              ))}
        </div>
      )}
      {!crashed && !isPolicy && (
        <button
          type="button"
          class="hint-key"
          aria-expanded={isHintOpen}
          aria-controls="hint"
          onClick={() => setHintOpen(!isHintOpen)}
        >
          {isHintOpen ? texts.hideHint : texts.hint}
        </button>
      )}
      <p class="now" aria-hidden="true">
        <Icon name="right" sizePx={22} />
        {(crashed ? [texts.crashed] : visible).map(part => (
          <span>{part}</span>
        ))}
      </p>
      <p class="sr-only" role="status">
        {crashed ? texts.crashed : spoken}
      </p>
      <div class="dock-keys">
        {crashed ? (
          <RestartPredictionForm game={game} seat={seat} />
        ) : isPolicy ? (
          <PolicyPanel game={game} controls={controls} seat={seat} />
        ) : (
          <ActionButtons
            game={game}
            choices={controls.dock}
            isHighlighted={({ id, action, warning }) =>
              (verbs.includes(id) || controls.view.suggestedChoices?.includes(action.kind) === true) && warning === null
            }
            peers={seat.self.peers}
          />
        )}
        {controls.dock.length <= BUTTONS_BESIDE_LEVEL_MAX && !isPolicy && (
          <p class="dock-level">
            <b>{texts.levelName(seat.level)}</b> {texts.levels[seat.level]}
          </p>
        )}
      </div>
    </section>
  )
}

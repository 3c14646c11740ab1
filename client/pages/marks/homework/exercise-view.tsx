import { useState } from 'preact/hooks'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { exercisePath, belongsToExercise } from '#shared/wire/homework.ts'
import { CopyLink } from '../../../components/class/copy-link.tsx'
import { QrCode } from '../../../components/class/qr-code.tsx'
import { Button } from '../../../components/controls.tsx'
import { exerciseTitle, sheetTitles } from '../../../components/homework/exercise-words.ts'
import { Sheet } from '../../../components/sheet.tsx'
import { Notice } from '../../../components/slips.tsx'
import { changeExercise, withdrawExercise } from '../../../link/api/homework.ts'
import type { ApiResult } from '../../../link/api/http.ts'
import { ownAddress } from '../../../link/api/origins.ts'
import { texts as common } from '../../../texts/common.ts'
import { texts } from '../../../texts/homework-tab.ts'
import { texts as soloTexts } from '../../../texts/solo.ts'
import type { TabProps } from '../tab.ts'
import { dayOf, endOfDay, LastDay } from './last-day.tsx'
import { Results } from './results.tsx'

/** Shows one exercise: its settings, its link, and the students' submissions. */
export function ExerciseView({ task, ...props }: TabProps & { task: HomeworkTask }) {
  const { access, work, refresh } = props
  const { exercise, mission } = task
  const url = ownAddress() + exercisePath(access.code, exercise)
  const [day, setDay] = useState(dayOf(exercise.dueAtMs))
  const [isWithdrawing, setWithdrawing] = useState(false)
  const [refused, setRefused] = useState<string | null>(null)
  const hear = async (response: ApiResult<unknown>): Promise<void> => {
    setRefused(response.ok ? null : response.reason)
    setWithdrawing(false)
    await refresh()
  }
  const facts = [
    common.levels[exercise.level],
    soloTexts.minutesOf(exercise.minutes),
    mission.lesson.roles?.[exercise.role ?? '']?.name,
    `${soloTexts.seed} ${exercise.seed}`,
    ...sheetTitles(exercise),
  ]
  return (
    <section class="homework-exercise">
      <header>
        <div>
          <h2>
            {exerciseTitle(exercise)}: {mission.title}
          </h2>
          <p class="quiet">{facts.filter(one => one !== undefined).join(' · ')}</p>
          <CopyLink label={texts.address} url={url} />
          <form
            class="homework-row"
            onSubmit={event => {
              event.preventDefault()
              void changeExercise(access, exercise.id, { dueAtMs: endOfDay(day) }).then(hear)
            }}
          >
            <LastDay day={day} onInput={setDay} />
            {day !== dayOf(exercise.dueAtMs) && (
              <Button kind="primary" type="submit">
                {texts.moveDay}
              </Button>
            )}
            {!work.pieces.some(({ item }) => belongsToExercise(exercise, item)) && (
              <Button kind="quiet" icon="cross" onClick={() => setWithdrawing(true)}>
                {texts.withdraw.button}
              </Button>
            )}
          </form>
        </div>
        <QrCode text={url} sizePx={184} label={texts.qr} />
      </header>
      {refused !== null && <Notice kind="error">{refused}</Notice>}
      <Results {...props} task={task} />
      {isWithdrawing && (
        <Sheet title={texts.withdraw.button} closeLabel={texts.withdraw.cancel} onClose={() => setWithdrawing(false)}>
          <p>{texts.withdraw.sure}</p>
          <div>
            <Button kind="halt" onClick={() => void withdrawExercise(access, exercise.id).then(hear)}>
              {texts.withdraw.yes}
            </Button>
          </div>
        </Sheet>
      )}
    </section>
  )
}

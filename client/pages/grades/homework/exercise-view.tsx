import type { RenderableProps } from 'preact'
import { useState } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { formatSiteLink } from '#shared/lesson/homework/site-link.ts'
import { exercisePath, belongsToExercise } from '#shared/wire/homework.ts'
import { CopyableLink } from '../../../components/class/copy-link.tsx'
import { instructorPath } from '../instructor-path.ts'
import { QrCode } from '../../../components/class/qr-code.tsx'
import { StoredLevelNotice } from '../../../components/class/stored-level-notice.tsx'
import { Button, NewTabLink } from '../../../components/controls.tsx'
import { exerciseTitle, sheetTitles } from '../../../components/homework/exercise-text.ts'
import { Dialog } from '../../../components/dialog.tsx'
import { Notice } from '../../../components/notice.tsx'
import { updateExercise, withdrawExercise } from '../../../link/api/homework.ts'
import type { ApiResult } from '../../../link/api/http.ts'
import { getServerUrl } from '../../../link/api/origins.ts'
import { texts } from '#text/homework-tab'
import { endOfDay, DueDateField } from './due-date.tsx'
import { ExerciseResults } from './results.tsx'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { formatLocalDate } from '../../../link/storage/document-name.ts'
import { Form } from '../../../components/index.ts'
import type { ClassWorkProps } from '../../../link/api/work.ts'

/** Shows one exercise: its settings, its link, `children`, and the students' submissions. */
export function ExerciseView({ task, children, ...props }: RenderableProps<ClassWorkProps & { task: HomeworkTask }>) {
  const { access, work, refresh } = props
  const { exercise, mission } = task
  const { site } = exercise
  const url =
    site === undefined
      ? getServerUrl() + exercisePath(access.code, exercise)
      : formatSiteLink(site, task, work.title, work.scale)
  const [day, setDay] = useState(formatLocalDate(exercise.dueAtMs))
  const [isWithdrawing, setWithdrawing] = useState(false)
  const [errorText, setErrorText] = useState<string | null>(null)
  const handleResponse = async (response: ApiResult<unknown>): Promise<void> => {
    setErrorText(response.ok ? null : response.reason)
    setWithdrawing(false)
    await refresh()
  }
  const details = [
    texts.form.minutes({ minutes: exercise.minutes }),
    mission.lesson.roles?.[exercise.role ?? '']?.name,
    ...sheetTitles(exercise),
  ]
  return (
    <section class="homework-exercise">
      <header>
        <div>
          <h2>{exerciseTitle(exercise)}</h2>
          <p class="quiet">{details.filter(detail => detail !== undefined).join(' · ')}</p>
          {site === undefined ? (
            <>
              <CopyableLink label={texts.address} url={url} />
              <AddressNotice use="homework" />
            </>
          ) : (
            <CopyableLink label={texts.siteAddress} url={url}>
              <NewTabLink href={url}>{texts.trySite}</NewTabLink>
            </CopyableLink>
          )}
          {site === undefined && !work.students.some(isListed) && (
            <p>
              {texts.noList.text} <a href={instructorPath(access, '?students')}>{texts.noList.link}</a>
            </p>
          )}
          <Form
            class="homework-row"
            onSubmit={() => void updateExercise(access, exercise.id, { dueAtMs: endOfDay(day) }).then(handleResponse)}
          >
            <DueDateField day={day} onInput={setDay} />
            {day !== formatLocalDate(exercise.dueAtMs) && (
              <Button kind="primary" type="submit">
                {texts.moveDay}
              </Button>
            )}
            {!work.pieces.some(({ item }) => belongsToExercise(exercise, item)) && (
              <Button kind="quiet" icon="cross" opensDialog onClick={() => setWithdrawing(true)}>
                {texts.withdraw.button}
              </Button>
            )}
          </Form>
        </div>
        <QrCode text={url} sizePx={184} label={texts.qr} />
      </header>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      <StoredLevelNotice level={exercise.level} />
      {children}
      <ExerciseResults {...props} task={task} />
      {isWithdrawing && (
        <Dialog
          name="withdraw-homework"
          title={texts.withdraw.button}
          closeLabel={texts.withdraw.cancel}
          onClose={() => setWithdrawing(false)}
        >
          <p>{texts.withdraw.sure}</p>
          <div>
            <Button kind="halt" onClick={() => void withdrawExercise(access, exercise.id).then(handleResponse)}>
              {texts.withdraw.yes}
            </Button>
          </div>
        </Dialog>
      )}
    </section>
  )
}

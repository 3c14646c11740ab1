import { useEffect, useState } from 'preact/hooks'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { exerciseParSteps } from '#shared/lesson/homework/par.ts'
import { belongsToExercise, roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import { Button } from '../../../components/controls.tsx'
import { exerciseTitle, momentText } from '../../../components/homework/exercise-words.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { useSteps } from '../../../components/hooks/use-steps.ts'
import { changeExercise } from '../../../link/api/homework.ts'
import { followOrigins } from '../../../link/api/origins.ts'
import { allMissions } from '../../../localized/all-missions.ts'
import { texts } from '../../../texts/homework-tab.ts'
import { pieceInAddress } from '../piece-address.ts'
import type { TabProps } from '../tab.ts'
import { Codes } from './codes.tsx'
import { ExerciseView } from './exercise-view.tsx'
import { SetForm } from './set-form.tsx'
import { useTray } from './use-tray.ts'
import './homework-tab.css'

type Shown = 'form' | 'codes' | { exercise: string }

/** Computes and stores the bots' reference score for each exercise that lacks one, one exercise at a time. */
function useMissingPar({ access, refresh }: TabProps, tasks: readonly HomeworkTask[]): void {
  const task = tasks.find(({ exercise }) => exercise.par === null)
  const par = useSteps(
    () => (task === undefined ? null : exerciseParSteps(task.mission, task.exercise)),
    [task?.exercise.id],
  )
  useEffect(() => {
    if (task !== undefined && par !== null) void changeExercise(access, task.exercise.id, { par }).then(refresh)
  }, [par])
}

/** The homework tab: assigns exercises, shows their results and imports codes. */
export function HomeworkTab(props: TabProps) {
  const { work } = props
  const tasks = work.exercises.toReversed().flatMap((exercise): HomeworkTask[] => {
    const mission = allMissions[exercise.mission]
    return mission === undefined ? [] : [{ exercise, mission }]
  })
  const named = pieceInAddress(work.pieces)
  const first = tasks.find(({ exercise }) => named !== undefined && belongsToExercise(exercise, named.item)) ?? tasks[0]
  const [shown, setShown] = useState<Shown>(first === undefined ? 'form' : { exercise: first.exercise.id })
  const task = typeof shown === 'string' ? undefined : tasks.find(({ exercise }) => exercise.id === shown.exercise)
  const tray = useTray(props, tasks)
  useEffect(followOrigins, [])
  useMissingPar(props, tasks)
  useFileDrop((...files) => {
    setShown('codes')
    void tray.takeFiles(files)
  })
  return (
    <div class="homework-tab">
      <nav aria-label={texts.list}>
        <Button icon="plus" pressed={shown === 'form'} onClick={() => setShown('form')}>
          {texts.form.title}
        </Button>
        {tasks.length > 0 && (
          <Button icon="open" pressed={shown === 'codes'} onClick={() => setShown('codes')}>
            {texts.codes.title}
          </Button>
        )}
        {tasks.map(({ exercise }) => (
          <button
            key={exercise.id}
            type="button"
            class="homework-entry"
            aria-current={exercise === task?.exercise}
            onClick={() => setShown({ exercise: exercise.id })}
          >
            <b>{exerciseTitle(exercise)}</b>
            <small>{momentText(exercise.dueAtMs)}</small>
            <small>
              {texts.handedOf(
                work.pieces.filter(({ item }) => itemKey(item) === itemKey(roundItemOf(exercise))).length,
                work.students.length,
              )}
            </small>
          </button>
        ))}
      </nav>
      {task !== undefined ? (
        <ExerciseView key={task.exercise.id} {...props} task={task} />
      ) : shown === 'codes' ? (
        <Codes tray={tray} />
      ) : (
        <SetForm {...props} onSet={exercise => setShown({ exercise })} />
      )}
    </div>
  )
}

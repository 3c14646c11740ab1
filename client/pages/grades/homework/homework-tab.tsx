import { useEffect, useRef, useState } from 'preact/hooks'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { belongsToExercise } from '#shared/wire/homework.ts'
import { Button } from '../../../components/controls.tsx'
import { exerciseTitle, formatDateTime } from '../../../components/homework/exercise-text.ts'
import { formatSubmitted } from '../../../components/homework/hand-ins.ts'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { startPollingOrigins } from '../../../link/api/origins.ts'
import { getMissionIfLoaded, isMissionLoading } from '../../../localized/missions.ts'
import { texts } from '#text/homework-tab'
import { findPieceInUrl } from '../piece-url.ts'
import type { GradesTabProps } from '../tab.ts'
import { CodeImport } from './code-import.tsx'
import { ExerciseView } from './exercise-view.tsx'
import { AssignForm } from './assign-form.tsx'
import { useImportQueue } from './use-import-queue.ts'
import './homework-tab.css'

type View = 'form' | 'codes' | { exercise: string }

/** The homework tab: assigns exercises, shows their results and imports codes. */
export function HomeworkTab(props: GradesTabProps) {
  const loading = props.work.exercises.filter(({ mission }) => isMissionLoading(mission))
  // The tab waits for its missions only once, so that an exercise assigned elsewhere does not reset it.
  const isReady = useRef(false)
  isReady.current ||= loading.length === 0
  return isReady.current ? <Exercises {...props} /> : null
}

function Exercises(props: GradesTabProps) {
  const { work } = props
  const tasks = work.exercises.toReversed().flatMap((exercise): HomeworkTask[] => {
    const mission = getMissionIfLoaded(exercise.mission)
    return mission === null ? [] : [{ exercise, mission }]
  })
  const linkedPiece = findPieceInUrl(work.pieces)
  const linkedId = new URLSearchParams(location.search).get('exercise')
  const initialTask =
    tasks.find(({ exercise }) =>
      linkedPiece === undefined ? exercise.id === linkedId : belongsToExercise(exercise, linkedPiece.item),
    ) ?? tasks[0]
  const [view, setView] = useState<View>(
    initialTask === undefined || linkedId === 'new' ? 'form' : { exercise: initialTask.exercise.id },
  )
  const task = typeof view === 'string' ? undefined : tasks.find(({ exercise }) => exercise.id === view.exercise)
  const queue = useImportQueue(props, tasks)
  useEffect(startPollingOrigins, [])
  useFileDrop((...files) => {
    setView('codes')
    void queue.addFiles(files)
  })
  return (
    <div class="homework-tab">
      <nav aria-label={texts.list}>
        <Button icon="plus" pressed={view === 'form'} onClick={() => setView('form')}>
          {texts.form.title}
        </Button>
        {tasks.length > 0 && (
          <Button icon="open" pressed={view === 'codes'} onClick={() => setView('codes')}>
            {texts.codes.title}
          </Button>
        )}
        {tasks.map(({ exercise }) => (
          <button
            key={exercise.id}
            type="button"
            class="homework-entry"
            aria-current={exercise === task?.exercise}
            onClick={() => setView({ exercise: exercise.id })}
          >
            <b>{exerciseTitle(exercise)}</b>
            <small>{formatDateTime(exercise.dueAtMs)}</small>
            <small>{formatSubmitted(work, exercise)}</small>
          </button>
        ))}
      </nav>
      {task !== undefined ? (
        <ExerciseView key={task.exercise.id} {...props} task={task} />
      ) : view === 'codes' ? (
        <CodeImport queue={queue} />
      ) : (
        <AssignForm {...props} onAssigned={exercise => setView({ exercise })} />
      )}
    </div>
  )
}

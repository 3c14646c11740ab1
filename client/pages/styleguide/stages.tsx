import { signal } from '@preact/signals'
import { Button, Stage } from '../../components/index.ts'
import { globalScene, studentScene } from '../../stage/sample.ts'

const isDrawingPartition = signal(false)
const lastPartition = signal('none drawn')

/** Shows the same moment from a student's view and from the instructor's, where a partition can be drawn. */
export function StageSamples({ theme }: { theme: 'dark' | 'light' }) {
  return (
    <>
      <div class="guide-stages">
        <Stage scene={studentScene} theme={theme} label="What C knows" />
        <Stage
          scene={globalScene}
          theme={theme}
          isDrawingPartition={isDrawingPartition.value}
          onDrawPartition={sides => {
            lastPartition.value = sides.map(side => side.join(' ')).join(' from ')
          }}
          label="Heron, as it is"
        />
      </div>
      <Button
        icon="cut"
        pressed={isDrawingPartition.value}
        onClick={() => {
          isDrawingPartition.value = !isDrawingPartition.value
        }}
      >
        Draw a cut
      </Button>{' '}
      <span class="quiet">Cut: {lastPartition.value}</span>
    </>
  )
}

import { signal } from '@preact/signals'
import { Button, Stage } from '../../components/index.ts'
import { aboveScene, studentScene } from '../../stage/sample.ts'

const cutting = signal(false)
const lastCut = signal('none drawn')

/** Shows the same moment from a student's view and from the instructor's, where a partition can be drawn. */
export function Stages({ theme }: { theme: 'dark' | 'light' }) {
  return (
    <>
      <div class="guide-stages">
        <Stage scene={studentScene} theme={theme} label="What C knows" />
        <Stage
          scene={aboveScene}
          theme={theme}
          cutDrawing={cutting.value}
          onDrawCut={sides => {
            lastCut.value = sides.map(side => side.join(' ')).join(' from ')
          }}
          label="Heron, as it is"
        />
      </div>
      <Button
        icon="cut"
        pressed={cutting.value}
        onClick={() => {
          cutting.value = !cutting.value
        }}
      >
        Draw a cut
      </Button>{' '}
      <span class="quiet">Cut: {lastCut.value}</span>
    </>
  )
}

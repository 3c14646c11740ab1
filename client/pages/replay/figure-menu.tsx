import type { Signal } from '@preact/signals'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import { texts } from '#text/replay'
import { Button } from '../../components/controls.tsx'
import { Menu } from '../../components/menu.tsx'
import { saveFigure } from '../../components/sequence/save.ts'

interface FigureMenuProps {
  /** The name of a saved file, without an extension. */
  name: string
  /** The step of a story that the diagram illustrates. */
  step?: StoryStep | undefined
  showsText: Signal<boolean>
}

/** Switches the page's diagram to its text form and back, or saves it. */
export function FigureMenu({ name, step, showsText }: FigureMenuProps) {
  const save = (format: 'svg' | 'png'): void => {
    const svg = document.querySelector<SVGSVGElement>('.sequence-figure svg')
    if (svg !== null) void saveFigure(svg, format, name, step)
  }
  return (
    <Menu label={texts.figure.menu}>
      <Button kind="quiet" onClick={() => (showsText.value = !showsText.value)}>
        {showsText.value ? texts.figure.picture : texts.figure.text}
      </Button>
      {(['svg', 'png'] as const).map(format => (
        <Button kind="quiet" onClick={() => save(format)}>
          {texts.figure.save({ format: format.toUpperCase() })}
        </Button>
      ))}
    </Menu>
  )
}

import type { Signal } from '@preact/signals'
import { texts } from '#text/replay'
import { Button } from '../../components/controls.tsx'
import { Menu } from '../../components/menu.tsx'
import { saveFigure } from '../../components/sequence/save.ts'

/** Switches the page's diagram to its text form and back, or saves it under `name`, which has no extension. */
export function FigureMenu({ name, showsText }: { name: string; showsText: Signal<boolean> }) {
  const save = (format: 'svg' | 'png'): void => {
    const svg = document.querySelector<SVGSVGElement>('.sequence-figure svg')
    if (svg !== null) void saveFigure(svg, format, name)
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

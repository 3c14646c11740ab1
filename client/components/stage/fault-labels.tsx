import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '#text/fault-labels'
import { placeFaultLabels } from '../../stage/fault-label-layout.ts'
import type { LabelSpace } from '../../stage/fault-label-layout.ts'
import { isSliding, layoutNodes } from '../../stage/layout.ts'
import type { Box } from '../../stage/packet-labels.ts'
import type { StageScene } from '../../stage/scene.ts'
import './fault-labels.css'

/** The free space around each label. */
const MARGIN_PX = 2

interface FaultLabelsProps extends Pick<LabelSpace, 'positions' | 'partitionLines'> {
  scene: StageScene
  /** The stage's root element. */
  stage: HTMLElement
  onHeal: ((faultId: string) => void) | undefined
}

/** Measures the names and captions on a stage in its own pixels, which CSS may have scaled. */
function measureTexts(stage: HTMLElement): Box[] {
  const origin = stage.getBoundingClientRect()
  const scale = origin.width / stage.offsetWidth
  return [...stage.querySelectorAll('.stage-labels :is(b, span, p)')].map(element => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const halfWidth = width / scale / 2
    const halfHeight = height / scale / 2
    return { x: (x - origin.x) / scale + halfWidth, y: (y - origin.y) / scale + halfHeight, halfWidth, halfHeight }
  })
}

/** Labels each running fault where it acts. If the labels do not fit in the picture, they form a list below it. */
export function FaultLabels({ scene, stage, positions, partitionLines, onHeal }: FaultLabelsProps) {
  const { faults, nowMs } = scene
  const list = useRef<HTMLUListElement>(null)
  const last = useRef<{ layoutKey: string; boxes: Map<string, Box> } | null>(null)
  // The list shrinks the picture, so it stays until there is a reason to try again.
  const roomKey = [
    stage.clientWidth,
    stage.clientHeight,
    scene.key,
    scene.partitions.length,
    ...faults.map(({ id }) => id),
  ].join()
  const [crowdedKey, setCrowdedKey] = useState('')
  if (crowdedKey !== '' && crowdedKey !== roomKey) setCrowdedKey('')
  const isListed = crowdedKey === roomKey || Object.keys(positions).length === 0

  useLayoutEffect(() => {
    if (isListed) return
    const { clientWidth: width, clientHeight: height } = stage.querySelector('.stage-container') ?? stage
    const items = [...(list.current?.querySelectorAll('li') ?? [])]
    const labels = faults.map((fault, index) => ({
      fault,
      halfWidth: (items[index]?.offsetWidth ?? 0) / 2 + MARGIN_PX,
      halfHeight: (items[index]?.offsetHeight ?? 0) / 2 + MARGIN_PX,
    }))
    const layoutKey = JSON.stringify([positions, scene.key])
    const space = { width, height, positions, partitionLines, texts: measureTexts(stage) }
    const boxes = placeFaultLabels(
      labels,
      space,
      last.current?.layoutKey === layoutKey ? last.current.boxes : undefined,
    )
    last.current = boxes && { layoutKey, boxes }
    // A lack of room proves nothing while the nodes are still on their way.
    const hasSettled =
      !isSliding(scene) && JSON.stringify(positions) === JSON.stringify(layoutNodes(scene, width, height))
    if (boxes === null && hasSettled) setCrowdedKey(roomKey)
    for (const [index, { style }] of items.entries()) {
      const box = boxes?.get(faults[index]?.id ?? '')
      if (box === undefined) continue
      style.left = `${Math.round(box.x - box.halfWidth + MARGIN_PX)}px`
      style.top = `${Math.round(box.y - box.halfHeight + MARGIN_PX)}px`
    }
  })

  const formatTimed = onHeal ? texts.timed : texts.healsIn
  return (
    <ul
      ref={list}
      class={isListed ? 'fault-labels is-listed' : 'fault-labels'}
      aria-label={texts.running}
      tabIndex={isListed && !onHeal ? 0 : undefined}
    >
      {faults.map(({ id, label, mark, endsAtMs, unknown }) => (
        <li key={id} class={unknown === true || mark === 'none' ? 'fault-label is-quiet' : 'fault-label'}>
          <span>{endsAtMs === null ? label : formatTimed({ label, left: formatDuration(endsAtMs - nowMs) })}</span>
          {onHeal && (
            <button
              type="button"
              aria-label={texts.healFault({ label })}
              onClick={({ detail }) => {
                // The button is about to disappear. A click by the keyboard has a `detail` of 0.
                if (detail === 0) stage.querySelector<HTMLElement>('.stage-twin [tabindex="0"]')?.focus()
                onHeal(id)
              }}
            >
              {texts.heal}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}

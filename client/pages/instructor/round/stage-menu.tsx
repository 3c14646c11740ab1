// The menu that opens at a node or a link of the stage. One more click starts a fault there.

import { useLayoutEffect, useRef } from 'preact/hooks'
import { DELAY_PARAMS } from '#shared/faults/suggested.ts'
import type { ComponentChildren } from 'preact'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon } from '../../../components/index.ts'
import { arrowDirectionOf } from '../../../model/read-key.ts'
import type { Point, StageTarget } from '../../../phaser/scene.ts'
import { texts as all } from '#text/instructor-view'
import { manageStudent } from '../students/students-dialog.tsx'
import { delayOn, describeTargetOfNodes, dropOn, networkDurationMs, nodeFault } from '../faults/fault-commands.ts'
import { describeDuration } from '../../../model/faults/form.ts'
import type { FaultRequest } from '../faults/fault-commands.ts'
import type { ClusterProps } from '../state/session.ts'
import { useWindowEvent } from '../../../components/hooks/use-window-event.ts'
import { useKeyboardFocus } from './keyboard-focus.ts'

const texts = all.menu

/** The distance from the picked point, at which a node stays visible. */
const OFFSET_PX = 40
const WINDOW_MARGIN_PX = 8

/** What a menu belongs to, and where it was picked, in CSS pixels from the stage's top left corner. */
export interface MenuAnchor {
  target: Exclude<StageTarget, { kind: 'message' }>
  point: Point
}

interface StageMenuProps extends ClusterProps, MenuAnchor {
  onStart: (request: FaultRequest) => void
  onViewNode: (node: string) => void
  onClose: () => void
}

/** Shows the menu of a node or a link. It must be a sibling of the stage. A press elsewhere closes it. */
export function StageMenu(props: StageMenuProps) {
  const { session, lobby, cluster, target, point, onStart, onClose } = props
  const menu = useRef<HTMLDivElement>(null)
  useKeyboardFocus(menu, 'button')
  useLayoutEffect(() => {
    if (menu.current !== null) positionMenu(menu.current, point)
  })
  const closeIfOutside = (event: Event): void => {
    if (event.target instanceof Node && menu.current?.contains(event.target) === false) onClose()
  }
  useWindowEvent('pointerdown', closeIfOutside, { capture: true })
  const where = describeTargetOfNodes(session, cluster)
  const title =
    target.kind === 'node'
      ? texts.node({ node: target.node, where })
      : texts.link({ one: target.nodes[0], other: target.nodes[1], where })
  const seat = lobby.clusters[cluster.cluster]?.seats.find(
    ({ node, student }) => target.kind === 'node' && node === target.node && student !== '',
  )
  return (
    <div class="stage-menu" ref={menu}>
      <div role="menu" aria-label={title} onKeyDown={moveFocus}>
        <b>{title}</b>
        {target.kind === 'link' ? (
          <LinkItems nodes={target.nodes} onStart={onStart} />
        ) : (
          <NodeItems {...props} node={target.node} />
        )}
        {seat !== undefined && (
          <button
            type="button"
            role="menuitem"
            class="stage-menu-row"
            onClick={() => {
              onClose()
              manageStudent(session, seat.student)
            }}
          >
            <Icon name="people" sizePx={16} />
            {texts.seat({ name: seat.name })}
          </button>
        )}
      </div>
    </div>
  )
}

function FaultChoice(props: { onClick: () => void; children: ComponentChildren }) {
  return <button type="button" role="menuitem" class="fault-key" {...props} />
}

function NodeItems({ node, onStart, onViewNode }: StageMenuProps & { node: string }) {
  const choices = [
    { label: texts.crash, request: nodeFault('crash', node) },
    { label: texts.pause, request: nodeFault('pause', node) },
  ]
  return (
    <>
      <div class="fault-choices">
        {choices.map(({ label, request }) => (
          <FaultChoice key={label} onClick={() => onStart(request)}>
            <Icon name={faultIcon(request.type)} sizePx={16} />
            <span>
              {label} <small>{describeDuration(request.durationMs)}</small>
            </span>
          </FaultChoice>
        ))}
      </div>
      <button type="button" role="menuitem" class="stage-menu-row" onClick={() => onViewNode(node)}>
        <Icon name="eye" sizePx={16} />
        {all.eyes.as({ node })}
        <kbd>E</kbd>
      </button>
    </>
  )
}

function LinkItems({ nodes, onStart }: Pick<StageMenuProps, 'onStart'> & { nodes: readonly [string, string] }) {
  const oneWay = (from: string, to: string) => ({
    label: texts.oneWay({ from, to }),
    links: { from: [from], to: [to] },
  })
  const directions = [
    { label: texts.bothWays, links: { from: nodes, to: nodes } },
    oneWay(nodes[0], nodes[1]),
    oneWay(nodes[1], nodes[0]),
  ]
  const renderRow = (type: string, title: string, requestFor: typeof delayOn) => (
    <div role="group" aria-label={title}>
      <p class="stage-menu-label">
        <Icon name={faultIcon(type)} sizePx={16} />
        {title}, {describeDuration(networkDurationMs.value)}
      </p>
      <div class="fault-choices">
        {directions.map(({ label, links }) => (
          <FaultChoice key={label} onClick={() => onStart(requestFor(links))}>
            {label}
          </FaultChoice>
        ))}
      </div>
    </div>
  )
  return (
    <>
      {renderRow('loss', texts.drop, dropOn)}
      {renderRow('latency', texts.delay({ ms: DELAY_PARAMS.extraMs }), delayOn)}
    </>
  )
}

/** Places the menu beside the point, away from the middle of the cluster, and keeps it inside the window. */
function positionMenu(menu: HTMLElement, { x, y }: Point): void {
  const stage = menu.parentElement?.querySelector('.stage-container')?.getBoundingClientRect()
  if (stage === undefined) return
  const { width, height } = menu.getBoundingClientRect()
  const left = x >= stage.width / 2 ? x + OFFSET_PX : x - OFFSET_PX - width
  const clamp = (px: number, max: number) => `${Math.max(WINDOW_MARGIN_PX, Math.min(px, max - WINDOW_MARGIN_PX))}px`
  menu.style.left = clamp(stage.left + left, innerWidth - width)
  menu.style.top = clamp(stage.top + y - height / 2, innerHeight - height)
}

/** Moves the focus between the entries with the arrow keys, wrapping around. */
function moveFocus(event: KeyboardEvent): void {
  const direction = arrowDirectionOf(event)
  if (direction === 0 || !(event.currentTarget instanceof HTMLElement)) return
  const entries = [...event.currentTarget.querySelectorAll('button')]
  const index = entries.findIndex(entry => entry === document.activeElement)
  event.preventDefault()
  entries[(index + direction + entries.length) % entries.length]?.focus()
}

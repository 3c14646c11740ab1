import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Icon } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { nodeFaultOptions } from '../../../model/faults/form.ts'
import { faultRefusalText } from '../../../model/faults/preview.ts'
import { computeFaultScope } from '#shared/sim/validate-fault.ts'
import { texts } from '#text/instructor-view'
import type { FaultGroup } from '../../../model/faults/groups.ts'
import { stageHighlight, selectedDurationMs, faults } from '../faults/fault-commands.ts'
import { FaultButton } from '../faults/fault-button.tsx'
import { groupByFaultGroup } from '../../../model/faults/groups.ts'
import { SeatEditor } from '../class/seat-editor.tsx'
import type { LobbySeat } from '../../../link/room/lobby-view.ts'
import type { InstructorSession } from '../state/session.ts'
import { arrowDirectionOf } from '../../../model/read-key.ts'

/** Order of the fault groups in the menu. */
const GROUP_ORDER: readonly FaultGroup[] = ['nodes', 'network', 'messages', 'clocks']

/** The node that a menu belongs to, and the menu's preferred position in pixels relative to the stage. */
export interface MenuAnchor {
  node: string
  x: number
  y: number
}

const WINDOW_MARGIN_PX = 8

/** Positions the menu beside its node and keeps it inside the window. The stage is often smaller than the menu. */
function positionMenu(menu: HTMLElement, anchor: MenuAnchor): void {
  const stage = menu.parentElement?.getBoundingClientRect()
  const { width, height } = menu.getBoundingClientRect()
  menu.style.left = `${Math.max(WINDOW_MARGIN_PX, Math.min((stage?.left ?? 0) + anchor.x, innerWidth - width - WINDOW_MARGIN_PX))}px`
  menu.style.top = `${Math.max(WINDOW_MARGIN_PX, Math.min((stage?.top ?? 0) + anchor.y, innerHeight - height - WINDOW_MARGIN_PX))}px`
}

/** Moves the focus between the entries with the arrow keys, wrapping around. */
function moveFocus(event: KeyboardEvent): void {
  const direction = arrowDirectionOf(event)
  if (direction === 0 || !(event.currentTarget instanceof HTMLElement)) return
  const entries = [...event.currentTarget.querySelectorAll('button')]
  const index = entries.findIndex(entry => entry === document.activeElement)
  event.preventDefault()
  event.stopPropagation()
  entries[(index + direction + entries.length) % entries.length]?.focus()
}

/** Context menu of a node: inject a fault, view as the node, or edit its seat. */
export function NodeMenu({
  session,
  cluster,
  anchor,
  seat,
  onViewNode,
  onDone,
}: {
  session: InstructorSession
  cluster: ObservedCluster
  anchor: MenuAnchor
  seat: LobbySeat | null
  onViewNode: () => void
  onDone: () => void
}) {
  const [editing, setEditing] = useState(false)
  const menu = useRef<HTMLDivElement>(null)
  const [refusalText, setRefusalText] = useState<string | null>(null)
  const mission = session.mission()
  // Use a layout effect to record the focused element before anything else moves the focus.
  useLayoutEffect(() => {
    const previousFocus = document.activeElement
    menu.current?.querySelector('button')?.focus()
    // Restore the focus, unless it has already moved elsewhere.
    return () => {
      if (
        previousFocus instanceof HTMLElement &&
        (document.activeElement === document.body || menu.current?.contains(document.activeElement) === true)
      )
        previousFocus.focus()
    }
  }, [anchor.node])
  useEffect(
    () => () => {
      stageHighlight.value = null
    },
    [],
  )
  // Reposition after every render: a refusal or the name form changes the height.
  useLayoutEffect(() => {
    if (menu.current !== null) positionMenu(menu.current, anchor)
  })
  return (
    <div
      class="node-menu"
      ref={menu}
      role="menu"
      aria-label={texts.nodeMenu.label({ node: anchor.node })}
      onKeyDown={moveFocus}
    >
      <b>{texts.nodeMenu.of({ node: anchor.node, cluster: cluster.name })}</b>
      {editing && seat !== null ? (
        <SeatEditor session={session} seat={seat} onDone={onDone} />
      ) : (
        <div class="node-menu-keys">
          {groupByFaultGroup(nodeFaultOptions(faults, anchor.node, cluster.nodes), choice => faults[choice.type])
            .toSorted((a, b) => GROUP_ORDER.indexOf(a.group) - GROUP_ORDER.indexOf(b.group))
            .map(({ group, entries }) => (
              <div key={group} role="group" aria-label={texts.nodeMenu[group]({ node: anchor.node })}>
                <h3 role="none">{texts.nodeMenu[group]({ node: anchor.node })}</h3>
                <div class="fault-keys">
                  {entries.map(choice => {
                    const fault = faults[choice.type]
                    if (fault === undefined || mission === null) return null
                    const refusal = faultRefusalText(fault, choice.params, cluster.nodes, mission)
                    const name =
                      choice.type === 'one-way'
                        ? choice.field === 'from'
                          ? texts.nodeMenu.unheard
                          : texts.nodeMenu.deaf
                        : null
                    return (
                      <FaultButton
                        key={choice.key}
                        type={choice.type}
                        title={choice.title}
                        {...(name === null ? {} : { name })}
                        refusal={refusal}
                        role="menuitem"
                        onHighlight={isActive => {
                          stageHighlight.value =
                            isActive && refusal === null ? computeFaultScope(fault, choice.params, cluster.nodes) : null
                          setRefusalText(isActive ? refusal : null)
                        }}
                        onPress={() => {
                          if (refusal !== null) {
                            setRefusalText(refusal)
                            return
                          }
                          onDone()
                          void session.command({
                            kind: 'fault',
                            cluster: cluster.cluster,
                            type: choice.type,
                            params: choice.params,
                            durationMs: selectedDurationMs(choice.type, fault),
                          })
                        }}
                      />
                    )
                  })}
                </div>
              </div>
            ))}
          {refusalText !== null && (
            <p class="node-menu-refused" role="status">
              {refusalText}
            </p>
          )}
          <button type="button" role="menuitem" class="node-menu-seat" onClick={onViewNode}>
            <Icon name="eye" sizePx={16} />
            <span>{texts.eyes.as({ node: anchor.node })}</span>
            <kbd>E</kbd>
          </button>
          {seat !== null && seat.student !== '' && (
            <button type="button" role="menuitem" class="node-menu-seat" onClick={() => setEditing(true)}>
              <Icon name="people" sizePx={16} />
              <span>{texts.nodeMenu.seat({ name: seat.name })}</span>
            </button>
          )}
        </div>
      )}
    </div>
  )
}

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Icon } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { choicesFor } from '../../../model/faults/form.ts'
import { refusalOf } from '../../../model/faults/preview.ts'
import { computeFaultScope } from '#shared/sim/fault-check.ts'
import { texts } from '../../../texts/cockpit.ts'
import type { FaultGroup } from '../../../model/faults/groups.ts'
import { aim, durationOf, faults } from '../faults/fault-commands.ts'
import { FaultKey } from '../faults/fault-key.tsx'
import { grouped } from '../../../model/faults/groups.ts'
import { SeatEditor } from '../class/roster.tsx'
import { seeAs } from '../state/see-as.ts'
import type { Seat } from '../class/roster.tsx'
import type { Session } from '../state/session.ts'

/** Order of the fault groups in the menu. */
const menuOrder: readonly FaultGroup[] = ['nodes', 'network', 'messages', 'clocks']

/** The node that a menu belongs to, and the menu's preferred position in pixels relative to the stage. */
export interface MenuAt {
  node: string
  x: number
  y: number
}

const edgePx = 8

/** Positions the menu beside its node and keeps it inside the window. The stage is often smaller than the menu. */
function place(menu: HTMLElement, at: MenuAt): void {
  const stage = menu.parentElement?.getBoundingClientRect()
  const { width, height } = menu.getBoundingClientRect()
  menu.style.left = `${Math.max(edgePx, Math.min((stage?.left ?? 0) + at.x, innerWidth - width - edgePx))}px`
  menu.style.top = `${Math.max(edgePx, Math.min((stage?.top ?? 0) + at.y, innerHeight - height - edgePx))}px`
}

/** Moves the focus between the entries with the arrow keys, wrapping around. */
function moveFocus(event: KeyboardEvent): void {
  const by =
    event.key === 'ArrowDown' || event.key === 'ArrowRight'
      ? 1
      : event.key === 'ArrowUp' || event.key === 'ArrowLeft'
        ? -1
        : 0
  if (by === 0 || !(event.currentTarget instanceof HTMLElement)) return
  const entries = [...event.currentTarget.querySelectorAll('button')]
  const at = entries.findIndex(one => one === document.activeElement)
  event.preventDefault()
  event.stopPropagation()
  entries[(at + by + entries.length) % entries.length]?.focus()
}

/** Context menu of a node: inject a fault, view as the node, or edit its seat. */
export function NodeMenu({
  session,
  cluster,
  at,
  seat,
  onDone,
}: {
  session: Session
  cluster: ClusterSeen
  at: MenuAt
  seat: Seat | null
  onDone: () => void
}) {
  const [editing, setEditing] = useState(false)
  const menu = useRef<HTMLDivElement>(null)
  const [refused, setRefused] = useState<string | null>(null)
  const mission = session.mission()
  // Use a layout effect to record the focused element before anything else moves the focus.
  useLayoutEffect(() => {
    const before = document.activeElement
    menu.current?.querySelector('button')?.focus()
    // Restore the focus, unless it has already moved elsewhere.
    return () => {
      if (
        before instanceof HTMLElement &&
        (document.activeElement === document.body || menu.current?.contains(document.activeElement) === true)
      )
        before.focus()
    }
  }, [at.node])
  useEffect(
    () => () => {
      aim.value = null
    },
    [],
  )
  // Reposition after every render: a refusal or the name form changes the height.
  useLayoutEffect(() => {
    if (menu.current !== null) place(menu.current, at)
  })
  return (
    <div class="node-menu" ref={menu} role="menu" aria-label={texts.nodeMenu.label(at.node)} onKeyDown={moveFocus}>
      <b>{texts.nodeMenu.of(at.node, cluster.name)}</b>
      {editing && seat !== null ? (
        <SeatEditor session={session} seat={seat} onDone={onDone} />
      ) : (
        <div class="node-menu-keys">
          {grouped(choicesFor(faults, at.node, cluster.nodes), choice => faults[choice.type])
            .toSorted((a, b) => menuOrder.indexOf(a.group) - menuOrder.indexOf(b.group))
            .map(({ group, entries }) => (
              <div key={group} role="group" aria-label={texts.nodeMenu[group](at.node)}>
                <h3 role="none">{texts.nodeMenu[group](at.node)}</h3>
                <div class="fault-keys">
                  {entries.map(choice => {
                    const fault = faults[choice.type]
                    if (fault === undefined || mission === null) return null
                    const refusal = refusalOf(fault, choice.params, cluster.nodes, mission)
                    const name =
                      choice.type === 'one-way'
                        ? choice.field === 'from'
                          ? texts.nodeMenu.unheard
                          : texts.nodeMenu.deaf
                        : null
                    return (
                      <FaultKey
                        key={choice.key}
                        type={choice.type}
                        title={choice.title}
                        {...(name === null ? {} : { name })}
                        refusal={refusal}
                        role="menuitem"
                        onAim={on => {
                          aim.value =
                            on && refusal === null ? computeFaultScope(fault, choice.params, cluster.nodes) : null
                          setRefused(on ? refusal : null)
                        }}
                        onPress={() => {
                          if (refusal !== null) {
                            setRefused(refusal)
                            return
                          }
                          onDone()
                          void session.command({
                            kind: 'fault',
                            cluster: cluster.cluster,
                            type: choice.type,
                            params: choice.params,
                            durationMs: durationOf(choice.type, fault),
                          })
                        }}
                      />
                    )
                  })}
                </div>
              </div>
            ))}
          {refused !== null && (
            <p class="node-menu-refused" role="status">
              {refused}
            </p>
          )}
          <button
            type="button"
            role="menuitem"
            class="node-menu-seat"
            onClick={() => {
              onDone()
              seeAs(cluster, at.node)
            }}
          >
            <Icon name="eye" sizePx={16} />
            <span>{texts.eyes.as(at.node)}</span>
            <kbd>E</kbd>
          </button>
          {seat !== null && seat.student !== '' && (
            <button type="button" role="menuitem" class="node-menu-seat" onClick={() => setEditing(true)}>
              <Icon name="people" sizePx={16} />
              <span>{texts.nodeMenu.seat(seat.name)}</span>
            </button>
          )}
        </div>
      )}
    </div>
  )
}

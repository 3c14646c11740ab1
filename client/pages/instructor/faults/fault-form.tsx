import { useRef, useState } from 'preact/hooks'
import { dependsOnLeader } from '#shared/chaos/selectors.ts'
import { faultTitle } from '#shared/describe/faults.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Button, Form, Icon, Select } from '../../../components/index.ts'
import {
  defaultFormValues,
  allowedDurations,
  keepValidTargets,
  presetsFor,
  formatFaultDuration,
  previewFault,
  faultRefusalText,
} from '../../../model/faults/form.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { texts } from '#text/instructor-view'
import {
  describeTarget,
  faults,
  networkDurationMs,
  resolveParams,
  startFault,
  useStageHighlight,
} from './fault-commands.ts'
import { FaultParameterField } from '../../../components/fault-fields.tsx'
import { requireRound, subscribeToClusters } from '../state/session.ts'
import type { ClusterProps } from '../state/session.ts'
import { useKeyboardFocus } from '../round/keyboard-focus.ts'

interface FaultFormProps extends ClusterProps {
  type: string
  mission: Mission
  onBack: () => void
  onDone: () => void
}

/** Form for one fault: one-click presets, parameter fields, and a preview of the effect. */
export function FaultForm({ session, type, mission, cluster, onBack, onDone }: FaultFormProps) {
  const fault = faults[type] ?? fail(`unknown fault ${type}`)
  const form = useRef<HTMLFormElement>(null)
  useKeyboardFocus(form, 'button')
  // Re-render over time: the leader changes, and with it the nodes that selectors resolve to.
  subscribeToClusters(session)
  const [hoveredPreset, setHoveredPreset] = useState<number | null>(null)
  const settings = requireRound(session).faultSettings
  const presets = presetsFor(fault, mission)
  const current = settings.value[type] ?? {
    values: defaultFormValues(fault, presets),
    durationMs: fault.defaultDurationMs,
  }
  const { values } = current
  const isNetworkFault = fault.link !== undefined
  const durationMs = isNetworkFault ? networkDurationMs.value : current.durationMs
  const change = (changes: Partial<typeof current>): void => {
    settings.value = { ...settings.value, [type]: { ...current, ...changes } }
  }
  const preset = hoveredPreset === null ? undefined : presets[hoveredPreset]
  const preview = previewFault(fault, resolveParams(cluster, fault, preset?.params ?? values), cluster.nodes, mission)
  const refusalOf = (params: FaultParams): string | null =>
    faultRefusalText(fault, resolveParams(cluster, fault, params), cluster.nodes, mission)
  const refusal = refusalOf(values)
  /** Whether the fault is aimed at the leader while nobody leads. The first node then takes its place. */
  const lacksLeader =
    cluster.hasLeaderRole &&
    cluster.leaders().length === 0 &&
    dependsOnLeader(fault, preset?.params ?? values, cluster.nodes)
  useStageHighlight(preview.refusal === null ? preview.aim : null)
  const start = async (chosen: FaultParams, ms: number | null): Promise<void> => {
    const params = keepValidTargets(fault, chosen, cluster.nodes)
    if (await startFault(session, cluster, { type, params, durationMs: ms })) onDone()
  }
  return (
    <Form
      class="frame-panel palette-form"
      ref={form}
      aria-label={faultTitle(type)}
      onSubmit={() => {
        if (refusal === null) void start(values, durationMs)
      }}
    >
      <div class="palette-title">
        <Icon name={faultIcon(type)} />
        <b>{faultTitle(type)}</b>
        <button type="button" class="chip-stop" aria-label={texts.faults.back} onClick={onBack}>
          <Icon name="cross" sizePx={14} />
        </button>
      </div>
      <div class="palette-scroll">
        <div class="presets" role="group" aria-label={texts.faults.ready}>
          {presets.map((item, index) => {
            const presetRefusal = refusalOf(item.params)
            const ms = item.durationMs === undefined ? durationMs : item.durationMs
            return (
              <button
                type="button"
                key={item.title}
                class="preset"
                aria-disabled={presetRefusal === null ? undefined : true}
                title={presetRefusal ?? undefined}
                onClick={() => {
                  if (presetRefusal === null) void start(item.params, ms)
                }}
                onFocus={() => setHoveredPreset(index)}
                onBlur={() => setHoveredPreset(null)}
                onPointerEnter={() => setHoveredPreset(index)}
                onPointerLeave={() => setHoveredPreset(null)}
              >
                <b>{item.title}</b>
                {item.durationMs !== undefined && item.durationMs !== null && (
                  <small>{formatFaultDuration(item.durationMs)}</small>
                )}
              </button>
            )
          })}
        </div>
        <h3>{texts.faults.dials}</h3>
        {Object.entries(fault.formFields).map(([name, field]) => (
          <FaultParameterField
            key={name}
            field={field}
            value={values[name] ?? ''}
            nodes={cluster.nodes}
            mission={mission}
            resolved={[resolveParams(cluster, fault, values)[name] ?? []]
              .flat()
              .filter(item => typeof item === 'string')}
            onChange={value => change({ values: { ...values, [name]: value } })}
          />
        ))}
      </div>
      <div class="palette-start">
        {isNetworkFault ? (
          <p>
            {texts.faults.lasts} {formatFaultDuration(durationMs)}
          </p>
        ) : (
          <label class="palette-field">
            <span>{texts.faults.lasts}</span>
            <Select
              value={durationMs}
              options={[...new Set([...allowedDurations(fault), durationMs])]}
              nameOf={formatFaultDuration}
              onChange={ms => change({ durationMs: ms })}
            />
          </label>
        )}
        <Button type="submit" disabledReason={refusal}>
          {texts.faults.start}
        </Button>
      </div>
      <div class="fault-preview" role="status">
        {preview.refusal !== null ? (
          <b class="preview-refusal">{preview.refusal}</b>
        ) : (
          <>
            <b>{preview.sentence}</b>
            <span>
              {texts.faults.appliesTo({ where: describeTarget(session, cluster) })}{' '}
              {lacksLeader && texts.faults.leaderless({ node: cluster.nodes[0] ?? '' })}
            </span>
            <small>{preview.composes}</small>
          </>
        )}
      </div>
    </Form>
  )
}

import { signal } from '@preact/signals'
import { Button, ClockDigits, CodeBoxes, ShortcutButton, QrCode, Segmented, Slider } from '../../components/index.ts'

const code = signal('K7M')
const speed = signal(1)
const loss = signal(10)
const noop = () => undefined

/** Samples of buttons and inputs. */
export function ControlSamples() {
  return (
    <section data-part="keys">
      <h3>Keys</h3>
      <div class="guide-row">
        <ShortcutButton shortcut={1} label="Grant" state="hot" onPress={noop} />
        <ShortcutButton shortcut={2} label="Deny" state="hot" onPress={noop} />
        <ShortcutButton shortcut={5} label="Start an election" consequence="for term 3" onPress={noop} />
        <ShortcutButton shortcut={6} label="Held down" state="pressed" onPress={noop} />
        <ShortcutButton
          shortcut={1}
          label="Grant again?"
          state="warned"
          reason="You voted for A in term 2. Press again to vote twice."
          onPress={noop}
        />
        <ShortcutButton shortcut={3} label="Renew" state="refused" reason="you hold no lease" onPress={noop} />
      </div>
      <h3>Buttons</h3>
      <div class="guide-row">
        <Button icon="halt" kind="halt">
          Halt chaos
        </Button>
        <Button kind="primary" iconAfter="right">
          Join the class
        </Button>
        <Button icon="pause">Pause all</Button>
        <Button kind="light">Next fact</Button>
        <Button disabledReason="No cluster is chosen.">Crash one</Button>
      </div>
      <h3>Inputs</h3>
      <Segmented
        label="Speed"
        value={speed.value}
        onChange={value => {
          speed.value = value
        }}
        options={[0.5, 1, 2, 4].map(value => ({ value, label: `${value}x` }))}
      />
      <Slider
        label="Loss"
        min={0}
        max={50}
        value={loss.value}
        text={`${loss.value}%`}
        onInput={value => {
          loss.value = value
        }}
      />
      <CodeBoxes
        label="Code on the wall"
        value={code.value}
        onChange={value => {
          code.value = value
        }}
      />
      <div class="guide-row">
        <QrCode text="http://netsplit.local/K7M4QX" />
        <ClockDigits valueMs={141_000} note="your clock" />
      </div>
    </section>
  )
}

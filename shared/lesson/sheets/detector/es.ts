import type { DetectorText } from './en.ts'

export const text: DetectorText = {
  task: '¿Qué puede creer tu nodo de un compañero? Nombra esos estados. Luego di en cada flecha qué provoca la transición.',
  prefillDescription: 'De tu ronda toma lo que tu nodo creía de un compañero.',
  rubric: {
    minimum: 'Dos estados, de confianza y sospechoso, y una flecha en cada sentido.',
    target: 'Tres estados o más. Cada flecha depende solo de lo que el nodo puede saber.',
    excellent:
      'Un estado para el compañero que ha vuelto pero le faltan datos. O un tiempo de espera que crece si los latidos van lentos.',
  },
  criteria: {
    ways: ({ actual, isMet }) =>
      isMet
        ? 'a la sospecha y de vuelta'
        : actual === 0
          ? 'falta el camino a la sospecha'
          : 'no se vuelve de la sospecha',
    states: ({ actual, required, isMet }) =>
      isMet ? `${actual} estados` : `${actual} ${actual === 1 ? 'estado' : 'estados'} (${required} para el objetivo)`,
    loose: ({ actual, isMet }) =>
      `${isMet ? 'todo' : actual === 0 ? 'ningún' : 'no todo'} estado tiene entrada y salida`,
    reasons: ({ actual, required }) =>
      actual === 0 ? 'ninguna flecha dice cuándo' : `${actual} de ${required} flechas dicen cuándo`,
    time: ({ isMet }) => (isMet ? 'un tiempo con su unidad' : 'falta un tiempo con su unidad'),
  },
  example: {
    states: ['de confianza', 'sospechoso', 'sustituido', 'poniéndose al día', '', ''],
    arrows: [
      { from: 0, to: 1, when: 'ningún latido nuevo en 20 s' },
      { from: 1, to: 0, when: 'un latido nuevo; el tiempo de espera aumenta' },
      { from: 1, to: 2, when: '60 s de silencio' },
      { from: 2, to: 3, when: 'pide volver' },
      { from: 3, to: 0, when: 'dice que tiene todos los datos' },
    ],
  },
  about: (node, peer) => `Lo que ${node} creía de ${peer}, y lo que era verdad.`,
  heartbeatsReceived: node => `${node} recibió`,
  believed: node => `${node} creía`,
  truth: peer => `${peer} en realidad`,
  link: (peer, node) => `enlace de ${peer} a ${node}`,
  heartbeatCount: count => `${count} latidos`,
  horizon: node => `${node} no podía ver lo que hay bajo la línea de trazos.`,
  timelineStates: {
    trusted: 'de confianza',
    suspected: 'sospechoso',
    away: 'ausente',
    runs: 'en marcha',
    crashed: 'caído',
    paused: 'en pausa',
    open: 'abierto',
    cut: 'partición',
    held: 'retenido',
    loses: 'con pérdidas',
    delays: 'con retrasos',
  },
  states: 'Estados: dos para el mínimo, tres o más para el objetivo',
  state: number => `Estado ${number}`,
  stateHints: ['p. ej.: de confianza', 'p. ej.: sospechoso'],
  arrows: 'Flechas',
  from: 'De',
  to: 'A',
  when: 'Cuándo',
  whenHint: '¿Cuándo? ¿Qué ve tu nodo?',
  ofArrow: (field, arrow) => `${field}, flecha ${arrow}`,
  addArrow: 'Una flecha más',
  arrowsFull: max => `Caben ${max} flechas.`,
  removeArrow: 'Quitar',
  drawnHere: 'Escribe tus estados. La página los dibuja aquí.',
  drawHere: 'Dibuja de dos a seis estados, y las flechas entre ellos.',
  arrow: (from, to, when) => `De ${from} a ${to}: ${when}`,
  unfinished: 'Flechas a las que les falta un extremo:',
}

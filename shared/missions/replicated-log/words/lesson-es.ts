import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Tu clúster lleva una sola lista de órdenes: el registro. El líder añade cada petición como una entrada y la envía a todos. Una entrada solo está a salvo cuando se confirma. Hasta entonces, otro líder puede cortarla. Como seguidor, comprueba que las entradas encajan y vota con cuidado. Como líder, decide qué se confirma.',
  ruleCard: {
    title: 'Reglas del registro',
    rules: [
      { strong: 'Acepta entradas', rest: 'si tienes la anterior, con el mismo mandato. Si no, rechaza.' },
      { strong: 'Corta solo lo que difiere:', rest: 'mismo índice, otro mandato.' },
      { strong: 'Un voto por mandato:', rest: 'a un último mandato mayor, o igual y sin menos entradas.' },
      { strong: 'Confirma', rest: 'una entrada de tu mandato que tenga una mayoría.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Los registros están vacíos. El primer líder empieza con una entrada vacía; luego, una por petición.',
    },
    {
      atMs: 28_000,
      cue: 'Pierde algunas cartas del líder.',
      faultType: 'loss',
      question: 'Tu registro acaba en la entrada 3, y llega la 5. ¿Qué haces?',
      answers: ['La acepto como entrada 4', 'La acepto y dejo un hueco', 'La rechazo', 'Me presento'],
    },
    {
      atMs: 64_000,
      cue: 'Aísla al líder con una minoría. Seguirá añadiendo entradas.',
      faultType: 'partition',
      question: 'El otro lado elige un líder. ¿Qué pasa con las entradas nuevas del antiguo?',
      answers: ['Se mezclan', 'Se cortan', 'Se confirman más tarde', 'Pasan al final'],
    },
    { atMs: 118_000, cue: 'El corte se ha curado. Mirad los registros de la minoría: ¿quién pierde entradas?' },
    {
      atMs: 140_000,
      cue: 'Deja que unas cartas adelanten a otras. Una carta tardía no debe acortar un registro.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Aísla a un seguidor. Volverá con un mandato alto y un registro corto.',
      faultType: 'partition',
      question: 'Tiene el mandato más alto de todos, y pide tu voto. ¿Qué decide?',
      answers: ['Su mandato', 'El final de su registro', 'Quién pidió primero', 'Cuánto tiempo faltó'],
    },
    {
      atMs: 234_000,
      cue: 'Corta la luz a todos.',
      faultType: 'power-cut',
      question: 'Todos olvidan hasta dónde estaba confirmado el registro. ¿Se pierde alguna entrada confirmada?',
      answers: ['Sí, todas', 'Solo la última', 'No, el próximo líder las tiene'],
    },
  ],
  questions: [
    {
      question: 'En esta ronda se cortaron entradas. Jugando bien, ¿qué se había dicho a sus clientes?',
      facts: 'cut-off',
      answers: ['Que estaba hecho', 'Que había fallado', 'Todavía nada'],
    },
    {
      question:
        'Un registro tiene 9 entradas y último mandato 3. Otro tiene 8 y último mandato 4. ¿Cuál va por delante?',
      facts: 'leader-completeness',
      answers: ['El de 9 entradas', 'El del último mandato 4', 'Ninguno'],
    },
    {
      question: 'Mandas en el mandato 4. Una entrada del mandato 2 está en una mayoría de discos. ¿Cuándo se confirma?',
      facts: 'no-lost-commit',
      answers: ['Ahora', 'Con una posterior del mandato 4', 'Cuando lo diga el líder del 2', 'Nunca'],
    },
    {
      question: 'Una lectura no cambia nada. ¿Por qué pasó por el registro?',
      facts: 'linearizable',
      answers: [
        'Para contar las lecturas',
        'Puede haber ya otro líder',
        'Para ir más rápido',
        'Los seguidores la necesitan',
      ],
    },
  ],
  glossary: {
    registro: 'Una lista de órdenes en un solo orden. Los nodos que aplican la misma lista acaban en el mismo estado.',
    entrada: 'Una orden del registro, con el mandato del líder que la añadió.',
    índice: 'El lugar de una entrada en el registro, contado desde 1.',
    confirmada: 'A salvo para siempre: todo líder posterior tendrá esta entrada.',
    'máquina de estados': 'Aquello sobre lo que actúan las órdenes: aquí, los valores de x e y.',
    'prueba de consistencia': 'Un seguidor acepta entradas solo si tiene la anterior, con el mismo mandato.',
    'entrada vacía':
      'La primera entrada de un líder nuevo. Al confirmarse, se confirma todo lo anterior. También: no-op.',
    Raft: 'Un algoritmo de consenso en el que un líder elegido copia su registro a los demás nodos.',
  },
}

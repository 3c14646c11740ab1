import type { MissionFactText } from '../kit/view.ts'
import type { CrdtText } from './en.ts'
import { tagName } from './or-set.ts'
import { holding, nameOf, spanish as play, some } from './play/es.ts'
import { spanish as positions } from './positions/es.ts'
import type { CrdtTypes } from './state.ts'

const lesson: CrdtText['lesson'] = {
  brief:
    'Cada nodo guarda una réplica de una lista de la compra, y los clientes cambian cualquier réplica cuando quieren. Añadir un artículo es un alta, y recibe una etiqueta: A2 es su segunda alta en A. Fusiona las réplicas ajenas con la tuya. Si solo una réplica tiene una etiqueta, ¿es nueva, o se borró?',
  ruleCard: {
    title: 'Reglas del OR-Set',
    rules: [
      { strong: 'Cada alta recibe una etiqueta nueva.', rest: 'Un artículo está en la lista mientras tenga alguna.' },
      {
        strong: 'Un borrado elimina las etiquetas que ve.',
        rest: 'El vector de versiones sigue contando esas altas como vistas.',
      },
      { strong: 'Vista pero ausente: descarta.', rest: 'La réplica que no tiene la etiqueta la borró.' },
      { strong: 'Nunca vista: conserva.', rest: 'La etiqueta es nueva para la réplica que no la tiene. Gana el alta.' },
      { strong: 'Ignora los relojes.', rest: 'Un borrado posterior puede no haber visto un alta anterior.' },
      { strong: 'Responde a un cliente', rest: 'solo cuando hayas visto su propia alta.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Deja que todos fusionen un alta. Pregunta qué significan los números bajo las etiquetas.',
    },
    {
      atMs: 9_000,
      cue: 'Separa a A y B de los demás con una partición. Ambos lados siguen aceptando altas y borrados.',
      faultType: 'partition',
      question: '¿Qué lado de la partición puede cambiar la lista?',
      answers: ['Solo la mayoría', 'Ningún lado', 'Ambos lados'],
    },
    {
      atMs: 48_000,
      cue: 'Pausa antes de que se repare la partición y compara las listas de A y C. Un solo descarte erróneo borrará la leche en todas partes.',
      question: 'Un lado volvió a añadir leche, y el otro la quitó después. ¿Quién tiene leche tras la fusión?',
      answers: ['Nadie', 'Todos', 'Solo el lado que la añadió'],
    },
    {
      atMs: 112_000,
      cue: 'Vuelve a partir el clúster. Esta vez A añade la leche, y el otro lado la quita.',
      faultType: 'partition',
    },
  ],
  questions: [
    {
      question: '¿Por qué «gana la última escritura» pierde la leche incluso con relojes perfectos?',
      facts: 'add-wins',
      answers: [
        'El borrado posterior no había visto el alta',
        'Se perdieron mensajes',
        'Las marcas de tiempo eran iguales',
      ],
    },
    {
      question: 'Un nodo fusiona dos veces el mismo mensaje, o dos mensajes en orden inverso. ¿Qué cambia?',
      facts: 'convergence',
      answers: ['Vuelven los artículos borrados', 'Nada', 'Gana el último mensaje'],
    },
    {
      question: '¿Qué petición puede tener que esperar durante una partición?',
      facts: 'read-your-writes',
      answers: ['Cualquier alta', 'Cualquier borrado', 'La lectura de un cliente que añadió en el otro lado'],
    },
  ],
  glossary: {
    CRDT: 'Tipo de datos replicado sin conflictos: sus réplicas se fusionan en cualquier orden con el mismo resultado.',
    'OR-Set': 'Conjunto en el que un borrado solo elimina las altas que su réplica ha visto.',
    réplica: 'La copia de la lista que guarda un nodo.',
    etiqueta: 'El nombre único de un alta. A2 es la segunda vez que el nodo A añade ese artículo.',
    'vector de versiones': 'Para cada nodo, cuántas de sus altas de un artículo ha visto una réplica.',
    fusionar: 'Combinar con las tuyas las etiquetas de un artículo que envía otro nodo.',
    concurrentes: 'Dos cambios son concurrentes si ninguno había visto el otro, digan lo que digan los relojes.',
    'gana el alta': 'Si un alta y un borrado son concurrentes, el artículo sigue en la lista.',
    'gana la última escritura':
      'Quedarse con la réplica de marca de tiempo posterior. Pierde los cambios concurrentes.',
    difusión: 'Enviar tu réplica a los demás a intervalos (gossip), lo que compensa los mensajes perdidos.',
    'consistencia eventual fuerte': 'Las réplicas que han recibido los mismos cambios tienen las mismas etiquetas.',
    'leer tus escrituras': 'La lectura de un cliente refleja sus propios cambios anteriores, en cualquier réplica.',
    partición: 'Un fallo de red que divide los nodos en grupos que no pueden comunicarse.',
  },
}

const view: CrdtText['view'] = {
  tagsOf: item => `Etiquetas de ${nameOf(item)}`,
  noTags: 'ninguna',
  queued: 'Mensajes por fusionar',
  list: items => items.map(nameOf).join(', ') || 'vacía',
  message: (from, item, { tags }) => `${from} ${holding('tiene', item, tags)}`,
  operation: operation =>
    operation.kind === 'book'
      ? 'reservar el último asiento'
      : operation.kind === 'read-own'
        ? `leer ${nameOf(operation.item)} tras añadir ${tagName(operation.tag)}`
        : `${{ add: 'añadir', remove: 'quitar', read: 'leer' }[operation.kind]} ${nameOf(operation.item)}`,
  reply(reply) {
    switch (reply.kind) {
      case 'added':
        return `alta de ${nameOf(reply.item)} como ${tagName(reply.tag)}`
      case 'removed':
        return `borrado de ${nameOf(reply.item)}`
      case 'value':
        return holding('hay', reply.item, reply.state.tags)
      case 'booked':
        return `reservado como ${tagName(reply.tag)}`
      case 'sold-out':
        return 'agotado'
    }
  },
}

const mergeRule = 'Si la réplica que no tiene una etiqueta ya la vio, descártala. Si nunca la vio, consérvala.'

const invariants: CrdtText['invariants'] = {
  'add-wins': {
    name: 'Gana el alta',
    statement:
      'Una lectura muestra un artículo si y solo si la réplica recibió un alta que ningún borrado recibido había visto.',
    prevention: mergeRule,
    sentence: v =>
      v['isLost'] === true
        ? `${v['node']} dijo a un cliente que no tenía ${nameOf(String(v['item']))}, aunque ningún borrado había visto el alta ${v['tag']}.`
        : `${v['node']} mostró a un cliente ${some(String(v['item']))} con la etiqueta ${v['tag']}, aunque había recibido un borrado de esa alta.`,
  },
  'read-your-writes': {
    name: 'Leer tus escrituras',
    statement: 'A un cliente nunca le falta un artículo porque su propia alta no haya llegado.',
    prevention: 'Responde solo cuando tu vector de versiones incluya el alta del cliente.',
    sentence: v =>
      `El cliente ${v['client']} añadió ${nameOf(String(v['item']))} en ${v['origin']} como ${v['tag']}. ${v['node']} no había visto esa alta, y le dijo que no tenía ${nameOf(String(v['item']))}.`,
  },
  convergence: {
    name: 'Convergencia fuerte',
    statement: 'Las réplicas que han recibido los mismos cambios tienen las mismas etiquetas.',
    prevention: mergeRule,
    sentence: v =>
      `${v['holder']} y ${v['lacking']} habían recibido los mismos cambios de ${nameOf(String(v['item']))}, pero solo ${v['holder']} tenía la etiqueta ${v['tag']}.`,
  },
  'one-booking': {
    name: 'Una reserva por asiento',
    statement: 'En la posición inicial «El último asiento», el asiento se vende como mucho una vez.',
    prevention:
      'Coordina antes de vender, con una mayoría o un único dueño del asiento. Ninguna fusión deshace una venta.',
    sentence: v =>
      `${v['node']} vendió el último asiento después de que lo vendiera ${v['first']}, ${v['assumption'] === null ? 'aunque había visto' : 'sin haber visto'} esa reserva.`,
  },
}

const facts: MissionFactText<CrdtTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'update':
        return `${node} aplica el cambio del cliente y envía el artículo.`
      case 'reply':
        return `${node} responde a una lectura con su réplica.`
      case 'answer':
        return `${node} responde a un cliente que presenta su propia alta.`
      case 'decide':
        return `${node} ${action.verdict === 'keep' ? 'conserva' : 'descarta'} la etiqueta ${tagName(action)}.`
      case 'merge':
        return `${node} fusiona un artículo recibido con su réplica.`
      case 'gossip':
        return `${node} difunde un artículo.`
      case 'set-gossip':
        return `${node} cambia su intervalo de difusión.`
      case 'sell':
        return `${node} vende el último asiento.`
      case 'refuse-sale':
        return `${node} responde que el vuelo está agotado.`
    }
  },
  sent: (from, to, { item, state }) => `${from} comunica a ${to} que ${holding('tiene', item, state.tags)}.`,
  delivered: (to, from, { item, state }) => `${to} se entera de que ${from} ${holding('tiene', item, state.tags)}.`,
  timerFired: (node, timer) =>
    timer === 'gossip'
      ? `Vence el temporizador de difusión de ${node}.`
      : `${node} pasa ${timer === 'merge' ? 'al siguiente paso de una fusión' : 'a una lectura pendiente'}.`,
}

export const spanish: CrdtText = {
  title: '¿Se añadió o se quitó?',
  lesson,
  view,
  buttons: {
    update: 'Aplicar y enviar',
    reply: 'Contestar',
    answer: 'Responder',
    decide: 'Conservar o descartar',
    verdictField: 'Decisión',
    verdicts: { keep: 'Conservar', drop: 'Descartar' },
    originField: 'Nodo de la etiqueta',
    countField: 'Número de la etiqueta',
    merge: 'Fusionar un mensaje',
    gossip: 'Difundir un artículo',
    setGossip: 'Fijar el intervalo de difusión',
    gossipField: 'Intervalo de difusión',
    gossipTradeoff: 'más corto: las listas coinciden antes, más mensajes',
    sell: 'Vender el asiento',
    refuseSale: 'Agotado',
  },
  refusals: {
    'other-request': () => 'Este cliente quiere otra cosa.',
    'other-tag': () => 'Esa etiqueta no necesita ahora ninguna decisión.',
    'not-ready': () => 'Ningún mensaje está listo para fusionarse.',
  },
  misconceptions: {
    'last-writer-wins': 'La réplica que cambió más tarde es la correcta.',
    'missing-means-removed': 'Si al otro nodo le falta una etiqueta, es que la ha borrado.',
    union: 'Para no perder nada, conservo todas las etiquetas de ambos lados.',
    'answers-at-once': 'Una réplica siempre está disponible, así que respondo enseguida a toda lectura.',
  },
  rules: {
    update: 'Un alta crea una etiqueta, y un borrado elimina las del artículo. Persiste y envía el artículo.',
    reply: 'Responde a una lectura con tu propia réplica, sin preguntar a nadie.',
    answer: 'Responde a un cliente que presenta su propia alta cuando la hayas visto.',
    merge: 'Con todo decidido, fusiona: conserva las etiquetas comunes y toma el máximo de los vectores.',
    decide: mergeRule,
    gossip: time => `Cada ${time('gossipIntervalMs')}, envía a todos el siguiente artículo.`,
    sell: 'Si un cliente quiere reservar un asiento, véndelo solo si tu réplica no tiene reservas.',
  },
  messageLabels: { state: 'difusión' },
  invariants,
  assumptions: { 'no-coordination': 'cada réplica puede decidir sola' },
  facts,
  stored: (node, item, { tags }) => `La réplica en disco de ${node} ${holding('tiene', item, tags)}.`,
  wrongMoves: {
    drop: (node, { item, tag, holder, from }) =>
      `${node} descartó ${some(item)} con la etiqueta ${tagName(tag)}, aunque ${holder === 'own' ? `${from} ` : ''}nunca la había visto.`,
    keep: (node, { item, tag, holder, from }) =>
      `${node} conservó ${some(item)} con la etiqueta ${tagName(tag)}, aunque ${holder === 'own' ? `${from} ` : ''}ya la había visto y eliminado.`,
    answer: (node, { item, tag }) =>
      `${node} respondió a un cliente que había añadido ${nameOf(item)} como ${tagName(tag)}, antes de ver esa alta.`,
    sell: node => `${node} vendió el asiento aunque su réplica tenía una reserva.`,
  },
  play,
  positions,
  debrief: {
    bets: {
      noYes: ['No', 'Sí'],
      noneSomeAll: ['Ninguna', 'Algunas', 'Todas'],
      whoHasMilk: '¿Cuántas réplicas tienen leche en su lista ahora mismo?',
      allSame: '¿Tienen ahora todas las réplicas las mismas etiquetas que la tuya?',
    },
    actual: {
      haveMilk: (count, total) => `Réplicas con leche: ${count} de ${total}.`,
      same: (count, total) => `Réplicas con tus etiquetas: ${count} de ${total}.`,
    },
    botLog: {
      decide: ({ tag, holder, from, isSeen, isMissingFromLater }, verdict) =>
        `${holder === 'own' ? `La réplica de ${from}` : 'Mi réplica'}${isMissingFromLater ? ', posterior,' : ''} no tiene ${tagName(tag)} y ${isSeen ? 'ya' : 'no'} la ha visto. La ${verdict === 'keep' ? 'conservo' : 'descarto'}.`,
      answer: isSeen => `${isSeen ? 'Ya' : 'No'} he visto el alta del cliente. Respondo.`,
    },
  },
  metrics: {
    'read-time': 'Latencia de lectura',
    divergence: 'Tiempo con listas distintas',
    messages: 'Mensajes enviados',
    recovery: 'Tiempo de recuperación',
  },
}

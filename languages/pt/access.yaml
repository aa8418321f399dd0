# Portuguese: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(cópia|versão)'
ambiguous: [reservado, reservada]
itemMarkers: [(ponto|assunto) (reservado|confidencial|sigiloso)]
markers: [sigiloso, sigilosa, não público]
closedParts: [
  (sessão|reunião|parte|ata|acta) (secreta|reservada|não pública|privada|confidencial|fechada|à porta fechada),
  (assuntos|pontos) (reservados|confidenciais|sigilosos)]
openParts: [(sessão|reunião|parte) pública]
mentions: [apenas para uso interno, (ponto|deliberação) não (é|será) publicad*,
  (sessão|reunião|discussão) … (fechada|vedada) ao público, porta fechada, portas fechadas,
  (sessão|reunião) (secreta|reservada|não pública|privada|fechada),
  (caráter|carácter) (reservado|confidencial|sigiloso), sem a presença (de|do) público, sob sigilo,
  (é|são) (confidencia*|sigilos*),
  (deliber*|debat*|trat*|consult*|discut*|reuni*|conferenci*) … (em privado|reservadamente|confidencialmente|de forma (reservada|confidencial|sigilosa)),
  (isent*|excluíd*) de (publicidade|publicação|divulgação), segredo de justiça,
  (abrangid*|cobert*|protegid*) (por|pelo) (sigilo|segredo), classificad* como (reservad*|confidencia*|sigilos*)]
restrictions: [(ponto|trecho|texto|teor) … (omitido|suprimido|retirado|excluído) (da|na) <copy>,
  (matéria|ponto|assunto|ata|documento) … acesso restrito, (sujeit*|tratad*) (a|sob) (sigilo|segredo),
  teor … não é (reproduzido|transcrito|divulgado), pedido ao público que (saísse|abandonasse)]
recesses: [(retirou-se|retiraram-se|se retirou) … (em privado|reservadamente|confidencia*|advogad*),
  (suspensa|suspendeu|interrompida|intervalo) … (em privado|reservadamente|confidencialmente)]
returns: [regress*, retom*, retorn*, voltou, voltaram]
wholeDocument: [(esta|a presente) (ata|acta) é (confidencial|reservada|sigilosa)]
closing: [público (retirou-se|foi convidado a (sair|abandonar)),
  (continuou|continua|prosseguiu|prossegue) sem … público,
  (continuou|continua|prosseguiu|prossegue|prosseguir|passou) … (porta fechada|portas fechadas|sessão secreta|sessão reservada),
  'público (abandonou|deixou|saiu da) [a] sala']
reopening: [(retomada|reaberta|retomou-se) a (sessão|reunião) pública, (sessão|reunião) pública foi (retomada|reaberta),
  (sessão|reunião) (voltou a ser pública|foi reaberta ao público), público foi readmitido]
hypothetical: [não, será, quando]
following: [(seguinte*|restantes|demais) (ponto*|assunto*), (ponto*|assunto*) (seguinte*|restantes),
  (resto|restante) da]
thisItem: [(este|deste|neste) (ponto|assunto)]
exceptions: [não houve sessão (secreta|reservada)]
denials: [(manter|mantenham|deixar) (a porta fechada|as portas fechadas),
  parte (fechada|privada|reservada) (da|do) (rua|estrada|caminho|via)]
everyday: [reservado, reservada]
classified: [acesso, anexo*, relatório*, processo*, assunto*, sessão]
intended: [propõe, propôs, propost*, deliber*, será]
later: [mais tarde, no (final|fim) da (reunião|sessão)]
immediate: [agora, imediatamente, de seguida, saiu]
onwards: [a partir d*, após, depois, antes]
resumptions: [
  '(retoma|retomou|retomar|retomamos|retoma-se|reabriu|reabre|reabertura da|regressou à|voltou à|regresso à) [a] (sessão|reunião) (pública|aberta)',
  '(sessão|reunião) [foi|é] (retomada|prosseguiu|prossegue|continuou|continua) (em público|publicamente|em sessão pública|à porta aberta|com a presença do público)',
  (sessão|reunião) pública (é (retomada|reaberta)|recomeçou),
  (sessão|reunião) (volta a ser pública|é reaberta ao público),
  público (voltou a entrar|regressou à sala|voltou à sala|é readmitido), (portas foram reabertas|reabertas as portas)]
expected: [previst*, poderá, prevê]
requests: [pede, pediu, pedem, solicit*, sugere, sugeriu, exige, exigiu, requer, requereu, queria, deveria, recus*]
granted: [(por|a) solicitação]
reservations: [mas, após, depois, logo que]
closedWords: [confidencia*, reservad*, sigilos*, secret*, privad*, fechad*, '[à] porta fechada', não públic*]
publicWords: ['[sessão|reunião] (público|pública|aberta|aberto)']
negatives: [não]
publicVersions: [
  '[esta é a] (versão|edição|cópia|ata|acta) (pública|publicada|não confidencial|para (publicação|divulgação))']
removals: [omitid*, suprimid*, retirad*, sem]
legends: [legenda]
marked: [assinalad*, marcad*, asterisco, significa]
beforehand: [(antes da|antes do início da|previamente à) (sessão|reunião), previamente, precedida (de|por)]
ownMeeting: [(esta|este) (sessão|reunião|é|documento), ata, acta, seguinte*, realizar]
minutesApproved: [(ata|acta) da (sessão|reunião) (secreta|reservada|privada|à porta fechada) … (foi|é) aprovada,
  (aprovação da|aprovou a|aprovada a|aprovar a) (ata|acta) da (sessão|reunião) (secreta|reservada|privada|à porta fechada)]
minutesImplied: []
itemWords: [ponto, pontos]
rangeWords: [a, ao]
idLabels: [cpf, c.p.f, nif, rg, contribuinte, cartão (de|do) cidadão, bilhete de identidade,
  identificação (fiscal|civil), passaporte]
phoneLabels: [tel, telefone*, telemóvel, celular]
codeLabels: [nif, nipc, cnpj, conta, fatura, processo, apólice, sinistro, contrato, parcela, matrícula, referência, iban]
phoneCountries: [pt, br]
genitives: []
starts: ['início [às]']
ends: ['[e] (fim|término) [às]']

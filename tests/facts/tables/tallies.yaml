# The format is described in ../item-facts.ts.
- topic: Notations of a tally
  present: Anna Holm, Peter Lund, Ida Berg, Bo Ek, Carl Dahl, Eva Moss, Tom Falk
  cases:
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nHolm, Lund, Berg and Ek all approved."
      tallies: 4-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nHolm, Lund, Berg, Ek all voted yes. Motion carried."
      tallies: 4-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nUpon roll call, Trustees Holm, Lund, Berg and Ek answered aye, and Trustee Dahl answered nay. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nHolm, Lund, Berg, Ek - yes. Dahl - no. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nHolm, Lund, Berg, and Ek, aye; Dahl, nay. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes Holm, Lund, Berg, Ek. Nays Dahl. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call: Ayes, Holm, Lund, Berg, Ek. Nays, Dahl. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call vote: Holm yes Lund yes Berg yes Ek yes Dahl no. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call: Holm/yes, Lund/yes, Berg/yes, Ek/yes, Dahl/no. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nVote: Holm=Y, Lund=Y, Berg=Y, Ek=Y, Dahl=N. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nVote: Holm (Y), Lund (Y), Berg (Y), Ek (Y), Dahl (N). Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call: Mr. Holm, \"aye\"; Mr. Lund, \"aye\"; Ms. Berg, \"aye\"; Mr. Ek, \"aye\"; Mr. Dahl, \"nay\". Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nHolm, Lund, Berg and Ek voted \"aye\" and Dahl voted \"no\". Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAye: Holm, Aye: Lund, Aye: Berg, Aye: Ek, Nay: Dahl. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call: Holm...Yes Lund...Yes Berg...Yes Ek...Yes Dahl...No\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion carried with Holm, Lund, Berg and Ek in favor and Dahl opposed."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion carried, with Councilors Holm, Lund, Berg and Ek voting for and Councilor Dahl voting against."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion approved 4/1."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nApproved 4:1."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion carried, 4 to 1."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion passed on a 4 to 1 roll call vote."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion carried by a margin of 4-1."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion prevailed 4-1."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\n4-1 motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAll in favor, 5-0."
      tallies: 5-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAll ayes (5-0). Motion carried."
      tallies: 5-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nVote: 4Y 1N. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nVote: Y-4, N-1. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion passed with 4 supporting and 1 opposing."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nIn support: 4. In opposition: 1. Carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nVote results: 4/1/0. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call 4-1. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion carried by a roll call vote of four (4) to one (1)."
      tallies: 4-1
    - en: "The Council voted (4-1) to buy a new truck for the harbour."
      tallies: 4-1
    - en: "On a motion by Holm, seconded by Lund, the Board voted unanimously (5-0) to buy a new truck."
      tallies: 5-0
    - en: "M/S/C (Holm/Lund) 4-1 to buy a new truck for the harbour."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThose in favour of the motion (4)\nCouncillors Holm, Lund, Berg and Ek\nThose against the motion (1)\nCouncillor Dahl\nThe motion was carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nCouncillors voting for the motion: Holm, Lund, Berg, Ek\nCouncillors voting against the motion: Dahl\nCARRIED"
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMembers voting aye: Holm, Lund, Berg, Ek. Members voting nay: Dahl. Motion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes: Holm Lund Berg Ek\nNays: Dahl\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes: Holm, Lund Berg, Ek\nNays: Dahl\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes: Holm/Lund/Berg/Ek\nNays: Dahl\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes: Anna Holm, Peter Lund Ida Berg, Bo Ek\nNays: Carl Dahl\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAyes: Councilmember Holm Councilmember Lund Councilmember Berg Mayor Ek\nNays: Councilmember Dahl\nMotion carried."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nOn roll call the following voted aye: Holm, Lund, Berg, Ek; and the following voted against the same: Dahl. Whereupon the resolution was declared duly passed."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nUpon vote being taken thereon, the following voted in favor thereof: Holm, Lund, Berg and Ek, and the following voted against the same: Dahl."
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion failed, 2 to 4."
      tallies: 2-4
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nMotion failed 4-2, with Holm and Lund voting in favor."
      tallies: 2-4
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion did not pass, 2-4."
      tallies: 2-4
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion did not carry (2-4)."
      tallies: 2-4
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe vote was tied 3-3 and the motion failed."
      tallies: 3-3
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nAbstimmung: 4x Ja / 1x Nein / 0x Enthaltung"
      tallies: 4-1
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nDer Antrag wird mit 3 Prostimmen und zwei Ablehnungen angenommen."
      tallies: 3-2
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nMehrheitlich beschlossen (4:1)."
      tallies: 4-1
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\neinstimmig (5:0)"
      tallies: 5-0
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nEinstimmig beschlossen 5 : 0"
      tallies: 5-0
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nAbstimmung: 4 Dafürstimmen, 1 Gegenstimme"
      tallies: 4-1
    - de: "Beschluss: Der Gemeinderat beschließt, einen neuen Lastwagen für den Hafen zu kaufen.\nAbstimmung: J: 4 N: 1 E: 0"
      tallies: 4-1
    - fr: 'Par 5 "oui" et 2 "non", le conseil décide d''acheter un camion.'
      tallies: 5-2
    - nl: "De raad besluit een nieuwe vrachtwagen voor de haven te kopen.\nAantal voorstemmen: 5\nAantal tegenstemmen: 2"
      tallies: 5-2
    - da: "Beslutning: Bestyrelsen besluttede at købe en ny lastbil til havnen.\nVedtaget med 5 mod 2."
      tallies: 5-2
    - sv: "Styrelsen beslutar att köpa en ny lastbil till hamnen.\nJa röstar Holm, Lund, Berg och Ek. Nej röstar Dahl."
      tallies: 4-1
    - pt: "A Câmara deliberou aprovar a compra de um novo camião para o porto.\nAprovado por 5 x 2."
      tallies: 5-2
    - pt: "A Câmara deliberou aprovar a compra de um novo camião para o porto.\nFavoráveis: Holm, Lund, Berg, Ek\nContrários: Dahl"
      tallies: 4-1
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nRoll call vote: Holm-yes; Lund-yes; Berg-yes; and Ek-yes, 4 yes votes, 1 member absent; motion carried."
      tallies: 4-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nYES: Holm, Lund\nNO: Berg, Ek Dahl, Moss\nFAILED 4/2.\nMayor Falk voted yes for the record."
      tallies: 2-4
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe motion carried by the following vote:\nYes: Holm, Lund, Berg, and Ek\nNo: Dahl, and Moss\nMeeting Minutes"
      tallies: 4-2
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nAnna Holm, Peter Lund, Ida Berg. Bo Ek and Carl Dahl, all approved the motion."
      tallies: 5-0
    - en: "Holm moved to buy a new truck for the harbour. Lund seconded.\nThe Clerk recorded that Cllrs Holm, Lund and Berg voted in favour and Cllrs Ek and Dahl voted against. The motion was carried by a majority of 3-2."
      tallies: 3-2
    - en: "Buying a truck for the harbour.\nMove to Hold\nAye: Holm, Lund, and Berg\nNay: Ek, Dahl, Moss, and Falk\nPassed as Substituted\nAye: Holm, Ek, Dahl, Moss, and Falk\nNay: Lund, and Berg"
      counts: 3 yes, 4 no | 5 yes, 2 no
    - en: "Holm moved to buy a truck, Lund supported, roll call vote- Holm-yes; Lund-yes, and Berg-yes, (Ek and Dahl not present), resolution declared adopted."
      tallies: 3-0
- topic: Figures that are no tally
  cases:
    - en: "The minutes were approved 4/1."
      tallies: "-"
    - en: "Holm moved to adjourn. Lund seconded. Motion carried, 9:30 p.m."
      tallies: "-"
    - en: "The board unanimously approved 2 to 3 new benches."
      tallies: "-"
    - en: A motion was made by Anna to pay the bills, supported by Peter, all in favor, motion carried.
      tallies: "-"
    - en: Anna made the motion to accept the agenda. Seconded by Peter All approved.
      tallies: "-"
- topic: A no on one entry of a consent list
  present: Anna Holm, Peter Lund, Ida Berg, Bo Ek, Carl Dahl, Eva Moss, Tom Falk
  cases:
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried, with Dahl voting no on Item B."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried unanimously.\nCouncilmember Dahl registered a no vote on Item B."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried unanimously, except that Dahl voted against Item B."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried.\nAyes: Holm, Lund, Berg, Ek, Moss, Falk\nNoes: Dahl (Item B only)"
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried.\nAyes: Holm, Lund, Berg, Ek, Moss, Falk\nNoes: Dahl on Item B"
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried, with Dahl voting no on the lease of the dock."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried. On Item B, Dahl voted no."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried (Dahl voted \"no\" on B)."
      title: Consent Calendar
      opposed: B Dahl
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried 7-0, with Dahl voting no on Item B."
      title: Consent Calendar
      opposed: B Dahl
      tallies: 7-0
      mismatch: "-"
    - en: "A. Agreement with Tarn Coatings for pool painting\nB. Lease of the dock to Teal Holdings\nC. Street closure for the summer parade\nMotion by Holm, second by Lund, to approve the Consent Calendar. Motion carried, with Dahl and Moss opposed to Item B and Ek abstaining on Item C."
      title: Consent Calendar
      opposed: B Dahl | B Moss
      limitedBallots: Dahl i4 | Moss i4 | Ek i5
    - da: "a. Maling af svømmehallen\nb. Udlejning af kajen til Havnefisk\nc. Lukning af gaden ved byfesten\nPunkterne blev godkendt samlet. Carl Dahl stemte imod punkt b."
      title: Sager til godkendelse uden debat
      opposed: b Carl Dahl
    - de: "a) Anstrich des Schwimmbads\nb) Verpachtung des Stegs\nc) Sperrung der Straße zum Sommerfest\nDie Punkte werden en bloc beschlossen. Herr Dahl stimmt gegen Punkt b."
      title: Blockabstimmung
      opposed: b Dahl
    - nl: "a. Schilderen van het zwembad\nb. Verhuur van de steiger\nc. Afsluiting van de straat\nDe hamerstukken worden zonder hoofdelijke stemming aangenomen. De heer Dahl wordt geacht tegen punt b te hebben gestemd."
      title: Hamerstukken
      opposed: b Dahl
    - fr: "a) Peinture de la piscine\nb) Location du quai\nc) Fermeture de la rue\nLes points sont adoptés en bloc à la majorité, M. Dahl votant contre le point b."
      title: Points sans débat
      opposed: b Dahl
- topic: Counts for each party
  cases:
    - de: "Der Antrag wird angenommen.\nJa: 5 CDU, 4 SPD, 2 Grüne\nNein: 3 AfD, 1 FDP"
      tallies: 11-4
    - de: "Der Antrag wird angenommen.\nJa: 12 Stimmen, 3 Gegenstimmen, 1 Enthaltung"
      tallies: 12-3
    - da: "Indstillingen blev godkendt. For stemte: 5 (A), 3 (V). Imod stemte: 2 (Ø)."
      tallies: 8-2
    - da: "Indstillingen blev godkendt.\nFor: 5 A, 3 V og 1 C\nImod: 2 Ø"
      tallies: 9-2
    - nl: "Het voorstel is aangenomen.\nVoor: 5 CDA, 4 VVD en 2 D66\nTegen: 3 PvdA, 1 SP"
      tallies: 11-4
    - pt: Aprovado por maioria, com 3 a favor do PS, 2 do PSD e 1 contra do BE.
      tallies: 5-1
    - pt: A Câmara deliberou aprovar a proposta, com quatro votos a favor do PS, dois votos contra do PSD e um voto contra da CDU.
      tallies: 4-3
    - pt: A Câmara deliberou aprovar a proposta, com 5 votos a favor dos vereadores, 3 do PS e 2 do PSD, e 2 votos contra.
      tallies: 5-2
    - es: Se aprueba la propuesta con 5 votos a favor del PP, 3 votos a favor del PSOE y 2 votos en contra de Vox.
      tallies: 8-2
    - de: "Der Antrag wird angenommen.\nJa: 11 (SPD und 2 CDU)\nNein: 4"
      tallies: 11-4
